name: http
ports: [client]
command: [x]
client:
  driver: http
  url: http://${listen.client}
  requests:
    get: {send: "/kv/${key}", revision: json.version}
    put: {send: "PUT /kv/${node}", ok: statuss == 200, changed: "true"}
    cas: {send: "PUT /kv/${key}", body: "${expect} ${value}"}
    incr: {send: "POST /kv/${key}"}
# want 8:11: client requests get send: "/kv/${key}": write a method and a path
# want 8:31: client requests get revision: not used: write ${revision} in cas, or remove this
# want 9:11: client requests put send: unknown placeholder ${node}: choose from key, value, expect, revision
# want 9:36: client requests put ok: unknown name statuss
# want 9:56: client requests put changed: put does not use it: remove it
# want 10:5: client requests cas changed: missing: say which response means that the key was changed
# want 11:5: client requests incr: unknown kind of operation "incr": choose from
