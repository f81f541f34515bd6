# Reliable broadcast. Clients call any node:
#   "broadcast" with a number: answer "ok". Two seconds later, every node should have the number.
#   "read": answer a list of the numbers that this node has, each only once.
# This first draft forwards each number once, and hopes that it arrives.

values = []


def receive(sender, kind, value):
    if kind == "broadcast":
        values.append(value)
        for node in nodes:
            if node != me:
                send(node, "gossip", value)
        return "ok"
    if kind == "gossip":
        values.append(value)
    if kind == "read":
        return values


def show():
    return {"values": len(values)}
