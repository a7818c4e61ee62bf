name: My Store
# want 1:1: client: missing: the system needs a load
# want 1:1: command: missing: write the program and its arguments
# want 1:1: name: "My Store": use lower-case words joined by dashes
# want 1:1: ports: missing: name the ports
