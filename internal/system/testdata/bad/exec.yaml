name: exec
ports: [client]
command: [x]
client: {driver: exec, url: "${listen.client}", command: [python3, "${dir}/client.py"], operations: [get, sett]}
redirect: true
# want 4:68: client command 2: unknown placeholder ${dir}: choose from here
# want 4:107: client operations 2: unknown operation "sett": choose from get, put, append, cas, delete
# want 5:1: redirect: needs peer
