# One timer for each worker that has not been recovered.
recovered = saved or []

def recover(worker):
    recovered.append(worker)
    save(recovered)
    send(worker, "RECOVER")

def watch(worker):
    set_timer(f"silence-{worker}", 3, lambda: recover(worker))

def start():
    if me > 1:
        set_timer("beat", 0.5, lambda: send(1, "HEARTBEAT"), repeat=True)
    else:
        for worker in set(nodes[1:]) - set(recovered):
            watch(worker)

def receive(sender, kind, value):
    if kind == "HEARTBEAT":
        if sender in recovered:
            recovered.remove(sender)
            save(recovered)
        watch(sender)
