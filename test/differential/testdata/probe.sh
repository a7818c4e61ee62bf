#!/bin/sh
# The entrypoint of the image. It runs its argument with these functions, and then idles.

# saw NAME COMMAND... reports the output of a command as a fact.
saw() {
	fact=$1
	shift
	echo "saw $fact = $("$@" 2>/dev/null | xargs)"
}

# either YES NO COMMAND... says whether a command succeeds.
either() {
	yes=$1 no=$2
	shift 2
	if ("$@") >/dev/null 2>&1; then echo "$yes"; else echo "$no"; fi
}

can() { either yes no "$@"; }

# at PHASE COMMAND... waits until a command succeeds. It repeats the phase meanwhile, so that no step of a scenario can miss it.
at() {
	phase=$1
	shift
	until "$@" >/dev/null 2>&1; do
		echo "at $phase"
		sleep 0.3
	done
}

addresses() { nslookup -type=a "$1." 127.0.0.11 | awk '/^Address/ && !/:53/ { print $2 }'; }
count() { addresses "$1" | wc -l; }
has() { [ "$(count "$1")" = "$2" ]; }
reverse() { nslookup "$(addresses "$1")" 127.0.0.11 | awk '/name =/ { print $NF }'; }
serve() { mkdir -p /www && echo "$2" >/www/index.html && httpd -p "$1" -h /www; }
get() { wget -qO- "http://$1/"; }
status() { awk -v key="$1:" '$1 == key { print $2 }' /proc/self/status; }

# mounted PATH says whether a mount is in memory, and whether it is writable.
mounted() { awk -v path="$1" '$2 == path { last = $3 "," $4 } END { print last }' /proc/mounts | tr , '\n' | grep -xE 'tmpfs|r[ow]'; }

trap 'exit 0' TERM
eval "${1:-}"
at end false
