# Reliable broadcast: a node sends each value to every other node until that node acknowledges it.

peers = [node for node in nodes if node != me]
values = set(saved or [])
# After a restart, this node no longer knows what the others have.
unacknowledged = {peer: set(values) for peer in peers}


def learn(new, source):
    fresh = set(new) - values
    if fresh:
        values.update(fresh)
        save(values)
        # Every node forwards, so a value spreads even if the node that took it is cut off.
        for peer in peers:
            if peer != source:
                unacknowledged[peer].update(fresh)


def gossip():
    for peer, missing in unacknowledged.items():
        if missing:
            send(peer, "gossip", list(missing))


def start():
    set_timer("gossip", 0.4, gossip, repeat=True)


def receive(sender, kind, value):
    if kind == "broadcast":
        learn([value], None)
        return "ok"
    if kind == "read":
        return values
    if kind == "gossip":
        learn(value, sender)
        send(sender, "ack", value)
    if kind == "ack":
        unacknowledged[sender] -= set(value)


def show():
    return {"values": len(values)}
