"""End-to-end tests of the order service. They use its published ports, and know nothing of Whitewater. They need psql."""

import subprocess
import time
import urllib.request
import uuid

API = "http://localhost:8080"
DATABASE = "postgres://postgres@localhost:15432/postgres?sslmode=disable"
PATIENCE = 30  # seconds


def query(statement: str) -> list[str]:
    return subprocess.check_output(["psql", "-XAt", DATABASE, "-c", statement], text=True, timeout=PATIENCE).split()


def order(cart: str) -> None:
    """Order a cart. Like any careful client, try again with the same key if no answer comes."""
    request = urllib.request.Request(f"{API}/orders/{cart}", method="POST", headers={"Idempotency-Key": cart})
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        direct.open(request, timeout=PATIENCE).close()
    except OSError:
        direct.open(request, timeout=PATIENCE).close()


def test_order_is_booked() -> None:
    cart = f"cart-{uuid.uuid4().int % 10**9}"
    order(cart)
    deadline = time.monotonic() + PATIENCE
    while not query(f"SELECT cart FROM bookings WHERE cart = '{cart}'"):
        assert time.monotonic() < deadline, f"{cart} was not booked"
        time.sleep(0.1)


def test_booked_once() -> None:
    twice = query("SELECT cart FROM bookings GROUP BY cart HAVING count(*) > 1")
    assert not twice, f"{twice[0]} is booked twice"
