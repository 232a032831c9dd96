#!/usr/bin/env python3
"""Measures occasional writes to a three-member etcd cluster over Linux CUBIC, and prints one CSV row per cell.

Each member has an anonymous network namespace, whose only link is a tun device. One process per cell relays the packets
as measure_tcp.py does, and writes to a member through the loopback device of its namespace.
Needs root, iproute2 and grpcio. docs/evidence/validation-etcd-connections.md describes the method.
"""
import argparse
import collections
import concurrent.futures
import contextlib
import ctypes
import http.client
import itertools
import json
import math
import os
import random
import select
import socket
import subprocess
import tempfile
import threading
import time

import grpc
from measure_tcp import CLONE_NEWNET, enter_namespace, percentile

SUBNET, MEMBERS = "192.0.2.0/24", ("192.0.2.1", "192.0.2.2", "192.0.2.3")
CLIENT_PORT, STARTUP_SECONDS, WARMUP_SECONDS = 2379, 15, 20


class Relay(threading.Thread):
    """Forwards packets between tun devices, with a constant delay and independent loss."""

    def __init__(self, tuns, rtt_ms, loss, seed):
        super().__init__(daemon=True)
        self.tuns, self.rtt_ms, self.loss, self.random = tuns, rtt_ms, loss, random.Random(seed)
        self.in_flight, self.lateness = collections.deque(), []

    def run(self):
        while True:
            wait = max(0, self.in_flight[0][0] - time.monotonic()) if self.in_flight else None
            for source in select.select(self.tuns.values(), [], [], wait)[0]:
                self.read(source)
            while self.in_flight and self.in_flight[0][0] <= time.monotonic():
                due, target, packet = self.in_flight.popleft()
                self.lateness.append(1000 * (time.monotonic() - due))
                os.write(target, packet)

    def read(self, source):
        with contextlib.suppress(BlockingIOError):
            while True:
                packet = os.read(source, 2048)
                target = self.tuns.get(packet[16:20])
                if target and self.random.random() >= self.loss:
                    self.in_flight.append((time.monotonic() + self.rtt_ms / 2000, target, packet))


def start_member(etcd, address, directory, cleanup):
    """Starts a member in a new namespace, and returns its tun device and the namespace."""
    tun = enter_namespace(address, SUBNET)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["ip", "route", "replace", SUBNET, "dev", "tun0", "congctl", "cubic"], check=True)
    peer_url, client_url = f"http://{address}:2380", f"http://127.0.0.1:{CLIENT_PORT}"
    process = subprocess.Popen(
        [etcd, "--name", address, "--data-dir", f"{directory}/{address}",
         "--listen-peer-urls", peer_url, "--initial-advertise-peer-urls", peer_url,
         "--listen-client-urls", client_url, "--advertise-client-urls", client_url,
         "--initial-cluster", ",".join(f"{member}=http://{member}:2380" for member in MEMBERS)],
        env={}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    cleanup.callback(process.wait)
    cleanup.callback(process.kill)
    return tun, os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def enter(namespace):
    """Moves this thread, and those that it starts later, into a namespace."""
    if ctypes.CDLL(None, use_errno=True).setns(namespace, CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "cannot enter a network namespace")


def enter_member(namespaces, role):
    """Enters the namespace of the leader or of a follower, and returns its term."""
    for namespace in namespaces:
        enter(namespace)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", CLIENT_PORT, timeout=30)) as connection:
            connection.request("POST", "/v3/maintenance/status", "{}")
            status = json.load(connection.getresponse())
        if (status["leader"] == status["header"]["member_id"]) == (role == "leader"):
            return int(status["raftTerm"])
    raise RuntimeError(f"the cluster has no {role}")


def varint(value):
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + varint(value >> 7)


def write(put, request):
    """Returns the latency in milliseconds, which is infinite if the write fails."""
    start = time.monotonic()
    try:
        put(request, timeout=30)
    except grpc.RpcError:
        return math.inf
    return 1000 * (time.monotonic() - start)


def load(value_bytes, arguments):
    """Writes at the times of a Poisson process, and returns the latencies after the warm-up."""
    channel = grpc.insecure_channel(f"127.0.0.1:{CLIENT_PORT}", [("grpc.enable_http_proxy", 0)])
    put = channel.unary_unary("/etcdserverpb.KV/Put")
    # a PutRequest: field 1 is the key, and field 2 the value
    request = b"\x0a\x03key\x12" + varint(value_bytes) + os.urandom(value_bytes)
    arrivals, writes, start, at = random.Random(arguments.seed), [], time.monotonic(), 0
    with channel, concurrent.futures.ThreadPoolExecutor(64) as clients:
        while (at := at + arrivals.expovariate(arguments.rate)) < WARMUP_SECONDS + arguments.seconds:
            time.sleep(max(0, start + at - time.monotonic()))
            writes.append((at, clients.submit(write, put, request)))
    return [latency.result() for at, latency in writes if at >= WARMUP_SECONDS]


def measure(number, cell, arguments):
    via, rtt_ms, loss, value_bytes = cell
    # all cells have the same arrivals, which must not coincide
    time.sleep(number)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as directory, contextlib.ExitStack() as cleanup:
        tuns, namespaces = zip(*(start_member(arguments.etcd, member, directory, cleanup) for member in MEMBERS))
        relay = Relay(dict(zip(map(socket.inet_aton, MEMBERS), tuns)), rtt_ms, loss, f"{arguments.seed} {cell}")
        relay.start()
        time.sleep(STARTUP_SECONDS)
        term = enter_member(namespaces, via)
        relay.lateness.clear()
        latencies = load(value_bytes, arguments)
        elections = enter_member(namespaces, via) - term
    millis = [percentile(latencies, at) for at in (0.5, 0.9)] + [percentile(relay.lateness, at) for at in (0.5, 0.99)]
    return [*cell, len(latencies), latencies.count(math.inf), elections, *(round(value, 1) for value in millis)]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--etcd", default="/usr/bin/etcd", help="path of the server")
    parser.add_argument("--rtt", type=int, nargs="+", required=True, help="round-trip times in milliseconds")
    parser.add_argument("--loss", type=float, nargs="+", required=True, help="loss probabilities per packet")
    parser.add_argument("--bytes", type=int, nargs="+", required=True, help="sizes of the values")
    parser.add_argument("--via", choices=("leader", "follower"), default="leader", help="the client's member")
    parser.add_argument("--rate", type=float, default=0.7, help="writes per second")
    parser.add_argument("--seconds", type=int, default=300, help="length of the measurement, after the warm-up")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    os.nice(-15)
    cells = list(itertools.product([arguments.via], arguments.rtt, arguments.loss, arguments.bytes))
    print("via,rtt_ms,loss,value_bytes,writes,failed,elections,p50_ms,p90_ms,relay_late_p50_ms,relay_late_p99_ms", flush=True)
    with concurrent.futures.ProcessPoolExecutor(len(cells)) as pool:
        for row in pool.map(measure, itertools.count(), cells, itertools.repeat(arguments)):
            print(*row, sep=",", flush=True)


if __name__ == "__main__":
    main()
