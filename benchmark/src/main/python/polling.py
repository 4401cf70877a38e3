"""What agent-sync replaces: tasks of one process that check every 100 ms whether all have arrived.

Takes orders as Worker.java does: polling.py AGENTS
"""

import asyncio
import collections
import statistics
import sys
import time

POLL_SECONDS = 0.1

agents = int(sys.argv[1])
arrived = collections.Counter()
departures = [0] * agents


async def meet(agent, number):
    arrived[number] += 1
    while arrived[number] < agents:
        await asyncio.sleep(POLL_SECONDS)
    departures[agent] = time.monotonic_ns()


async def meet_again_and_again(agent):
    number = 0
    while True:
        await meet(agent, number)
        number += 1


async def main():
    others = [asyncio.create_task(meet_again_and_again(agent)) for agent in range(1, agents)]
    number = 0
    # While this waits for an order, no task runs.
    for line in sys.stdin:
        order, millis = line.split()
        start = time.monotonic()
        micros = []
        while time.monotonic() - start < int(millis) / 1000:
            if order == "wakeups":
                await asyncio.sleep(0.01)
            last = time.monotonic_ns()
            await meet(0, number)
            number += 1
            while order == "wakeups" and min(departures) < last:
                await asyncio.sleep(0.001)
            micros.append((max(departures) - last) / 1000)
        elapsed = time.monotonic() - start
        print(statistics.median(micros) if order == "wakeups" else len(micros) / elapsed, flush=True)
    for task in others:
        task.cancel()


asyncio.run(main())
