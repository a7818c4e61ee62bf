"""The smallest worker on Docket, with its default settings. It has no task."""

import asyncio

from docket import Docket, Worker  # type: ignore[import-not-found, unused-ignore]


async def main() -> None:
    async with Docket(url="redis://db:6379/0") as docket, Worker(docket) as worker:
        await worker.run_forever()


asyncio.run(main())
