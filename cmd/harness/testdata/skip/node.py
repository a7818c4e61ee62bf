"""node.py ROLE [HOST]: small services with long time-outs. Each prints what it has seen."""

import ctypes
import os
import socket
import sys
import threading
import time


def answer(peer):
    with peer, peer.makefile("rb") as lines:
        try:
            for line in lines:
                if line.startswith(b"loud"):
                    print("x" * 200_000)  # more than a pipe holds
                with open(os.environ["DATA"] + "/log", "ab", 0) as log:
                    log.write(line)
                    if line.startswith(b"sync"):
                        os.fsync(log.fileno())
                peer.sendall(f"{time.time()}\n".encode())
        except OSError:
            pass


def serve():
    server = socket.create_server(("", 7000))
    print("ready")
    while True:
        threading.Thread(target=answer, args=(server.accept()[0],)).start()


def connect(host):
    while True:
        try:
            return socket.create_connection((host, 7000))
        except OSError:
            time.sleep(0.1)


def ask(host):
    """Asks every ten seconds, in two writes. No time may be skipped until the answer has come."""
    if host == "localhost":
        threading.Thread(target=serve).start()
    peer = connect(host)
    print("ready")
    for number in range(1, 1 << 30):
        began, offset = time.time(), skipped()
        peer.sendall([b"loud", b"sync", b"plain"][min(number % 50, 2)])
        peer.sendall(b"\n")
        theirs = float(peer.recv(100))
        assert began <= theirs <= time.time(), "the clocks differ"
        assert skipped() - offset < 0.05, "time was skipped during a request"
        print("answered", number)
        time.sleep(10)


def keep(host):
    """Waits on a connection with keep-alive."""
    peer = connect(host)
    peer.sendall(b"sync\n")
    peer.recv(100)
    address = peer.getpeername()
    peer.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in (socket.TCP_KEEPIDLE, 1000), (socket.TCP_KEEPINTVL, 500), (socket.TCP_KEEPCNT, 2):
        peer.setsockopt(socket.IPPROTO_TCP, option, value)
    began = time.monotonic()
    print("ready")
    try:
        peer.recv(1)
    except OSError as error:
        print(type(error).__name__, "after", round(time.monotonic() - began, -3))
    print("connect:", os.strerror(socket.socket().connect_ex(address)))
    time.sleep(1e6)


def dial(host):
    """Always has connections that are about to time out, if the host is cut off."""
    address, latest, timed_out = connect(host).getpeername(), [], 0
    print("ready")
    while True:
        peer = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 500)
        peer.connect_ex(address)
        latest = [peer, *latest[:20]]
        time.sleep(0.2)
        for peer in latest:
            if error := peer.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
                print(os.strerror(error))
                timed_out += 1
        assert timed_out < 300, "the cut has lasted a minute"


def work(seconds):
    """Finishes a job after a time."""
    print("ready")
    time.sleep(float(seconds))
    serve()


def punctual():
    print("ready")
    while True:
        began = time.monotonic()
        time.sleep(60)
        assert time.monotonic() - began < 300, "a timer was late"


def poll():
    """Needs 5 ms of CPU for each tick, so exact skips are slow."""
    print("ready")
    while True:
        time.sleep(1)
        until = time.process_time() + 0.005
        while time.process_time() < until:
            pass


def timers():
    """Waits for each short timer of TCP. Every wait has a limit, which a jump would use up."""
    socket.setdefaulttimeout(100)
    server = socket.create_server(("127.0.0.1", 0), backlog=0)
    print("ready")
    time.sleep(200)
    first, dropped = socket.create_connection(server.getsockname()), socket.socket()
    dropped.setblocking(False)
    dropped.connect_ex(server.getsockname())
    peer, _ = server.accept()[0], server.accept()
    time.sleep(10)
    server.setsockopt(socket.IPPROTO_TCP, socket.TCP_DEFER_ACCEPT, 1)
    with socket.create_connection(server.getsockname()):
        server.accept()
    time.sleep(10)
    first.send(b"x", socket.MSG_MORE)
    print("got", peer.recv(1).decode())
    time.sleep(1e6)


def aio():
    """Waits for events that never come, as InnoDB does."""
    call, context, began = ctypes.CDLL(None).syscall, ctypes.c_ulong(), time.monotonic()
    io_setup, io_getevents, one = 206, 208, ctypes.c_long(1)
    call(io_setup, one, ctypes.byref(context))
    print("ready")
    while call(io_getevents, context, one, one, (ctypes.c_long * 4)(), (ctypes.c_long * 2)(1000, 0)) == 0:
        print(round(time.monotonic() - began, -3), end=" ")


def spin():
    print("ready")
    os.nice(19)
    while True:
        pass


def skipped():
    """Reads the offset from the node's clock."""
    with open(os.environ["DATA"] + "/../clock", "rb") as clock:
        return int.from_bytes(clock.read(8), sys.byteorder) / 1e9


globals()[sys.argv[1]](*sys.argv[2:])
