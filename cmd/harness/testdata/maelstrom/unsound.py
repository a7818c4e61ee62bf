#!/usr/bin/env python3
"""A node for the Gossip Glomers with a common mistake in each challenge."""
import json
import sys

name, others, broadcasts = None, [], False
last, count, seen, logs, registers = 0, 0, [], {}, {}


def send(dest, **body):
    print(json.dumps({"src": name, "dest": dest, "body": body}), flush=True)


def answer(kind, body):
    global last, count
    if kind == "echo":
        return {"echo": body["msg_id"]}  # the wrong field
    if kind == "generate":
        last += 1
        return {"id": last}  # without the node's name
    if kind == "broadcast":
        seen.append(body["message"])
        for other in others[1:]:  # not to the first
            send(other, type="gossip", message=body["message"])
    if kind == "read" and broadcasts:
        return {"messages": seen[1:] if not others else seen}
    if kind == "read":
        return {"value": count}  # only its own additions
    if kind == "add":
        count += body["delta"]
    if kind == "send":  # each node has its own logs
        logs.setdefault(body["key"], []).append(body["msg"])
        return {"offset": len(logs[body["key"]]) - 1}
    if kind == "poll":  # after the offset, not from it
        return {"msgs": {key: [[i, m] for i, m in enumerate(logs.get(key, [])) if i > at] for key, at in body["offsets"].items()}}
    if kind == "list_committed_offsets":
        return {"offsets": {}}
    if kind == "txn":
        for part in body["txn"]:
            if part[0] == "r":
                part[2] = registers.get(part[1], 0)  # 0, not null
            else:
                registers[part[1]] = part[2]
        return {"txn": body["txn"]}
    return {}


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "gossip":
        seen.append(body["message"])
        continue
    if body["type"] == "init":
        name, others = body["node_id"], [n for n in body["node_ids"] if n != body["node_id"]]
    broadcasts = broadcasts or body["type"] == "topology"
    send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **answer(body["type"], body))
