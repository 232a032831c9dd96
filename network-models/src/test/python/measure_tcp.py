#!/usr/bin/env python3
"""Measures Linux TCP on a grid of round-trip times and loss rates, and prints one CSV row per cell.

Each cell has two anonymous network namespaces, whose only links are tun devices. This process relays packets between
them, with a constant delay and independent loss in both directions. The namespaces end with the process.
Needs root and iproute2. docs/evidence/validation-tcp.md describes the method.
"""
import argparse
import collections
import ctypes
import fcntl
import os
import random
import select
import socket
import struct
import subprocess
import time

CLONE_NEWNET, TUNSETIFF, IFF_TUN_NO_PI = 0x40000000, 0x400454CA, 0x1001
SENDER, RECEIVER = "192.0.2.1", "192.0.2.2"
BULK = ("cubic", "reno")
MESSAGE_STREAMS, MESSAGE_BYTES, MESSAGE_GAP_SECONDS = 2, 200, 0.02
WARMUP_SECONDS = 20
CHUNK = bytes(1 << 20)


def enter_namespace(address, peer):
    """Moves this process into a new namespace and returns its tun device. Earlier sockets stay where they were."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "cannot create a network namespace")
    tun = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH22x", b"tun0", IFF_TUN_NO_PI))
    subprocess.run(["ip", "address", "add", address, "peer", peer, "dev", "tun0"], check=True)
    subprocess.run(["ip", "link", "set", "tun0", "txqueuelen", "10000", "up"], check=True)
    return tun


def percentile(values, fraction):
    return sorted(values)[int(fraction * len(values))]


class Cell:
    """One path with its connections. The path has no rate limit, so they do not compete."""

    def __init__(self, rtt_ms, loss, seed):
        self.rtt_ms, self.loss = rtt_ms, loss
        self.random = random.Random(f"{seed} {rtt_ms} {loss}")
        self.in_flight = collections.deque()
        self.readers, self.bulk, self.streams = {}, [], []
        self.clear()
        far = enter_namespace(RECEIVER, SENDER)
        listener = socket.create_server((RECEIVER, 5000))
        near = enter_namespace(SENDER, RECEIVER)
        self.readers[near] = lambda: self.relay(near, far)
        self.readers[far] = lambda: self.relay(far, near)
        self.readers[listener] = lambda: self.accept(listener)
        self.senders = {}
        for algorithm in BULK + (None,) * MESSAGE_STREAMS:
            sender = socket.socket()
            sender.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, (algorithm or "cubic").encode())
            sender.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            # without this, closed connections would keep the namespace alive
            sender.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            sender.setblocking(False)
            sender.connect_ex((RECEIVER, 5000))
            self.senders[sender.getsockname()] = sender, algorithm

    def clear(self):
        self.received, self.latencies, self.lateness = collections.Counter(), [], []

    def accept(self, listener):
        receiver, address = listener.accept()
        receiver.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        sender, algorithm = self.senders[address]
        if algorithm:
            self.bulk.append(sender)
            self.readers[receiver] = lambda: self.received.update({algorithm: len(receiver.recv(1 << 16))})
        else:
            self.streams.append(sender)
            buffer = bytearray()
            self.readers[receiver] = lambda: self.read_messages(receiver, buffer)

    def read_messages(self, receiver, buffer):
        buffer += receiver.recv(1 << 16)
        while len(buffer) >= MESSAGE_BYTES:
            self.latencies.append(1000 * (time.monotonic() - struct.unpack_from("d", buffer)[0]))
            del buffer[:MESSAGE_BYTES]

    def send_messages(self):
        for sender in self.streams:
            sender.sendall(struct.pack("d", time.monotonic()).ljust(MESSAGE_BYTES))

    def relay(self, source, target):
        try:
            while True:
                packet = os.read(source, 2048)
                if self.random.random() >= self.loss:
                    self.in_flight.append((time.monotonic() + self.rtt_ms / 2000, target, packet))
        except BlockingIOError:
            pass

    def deliver(self):
        while self.in_flight and self.in_flight[0][0] <= time.monotonic():
            due, target, packet = self.in_flight.popleft()
            self.lateness.append(1000 * (time.monotonic() - due))
            os.write(target, packet)

    def row(self, seconds):
        millis = [sum(self.latencies) / len(self.latencies)]
        millis += [percentile(values, at) for values in (self.latencies, self.lateness) for at in (0.5, 0.99)]
        rates = [round(self.received[algorithm] / seconds) for algorithm in BULK]
        return [self.rtt_ms, self.loss, *rates, *(round(value, 2) for value in millis)]


def run(cells, seconds):
    next_message = time.monotonic()
    end = next_message + seconds
    while time.monotonic() < end:
        readers = {source: read for cell in cells for source, read in cell.readers.items()}
        writers = [sender for cell in cells for sender in cell.bulk]
        due = min([next_message] + [cell.in_flight[0][0] for cell in cells if cell.in_flight])
        readable, writable, _ = select.select(readers, writers, [], max(0, due - time.monotonic()))
        for source in readable:
            readers[source]()
        for sender in writable:
            sender.send(CHUNK)
        if time.monotonic() >= next_message:
            next_message += MESSAGE_GAP_SECONDS
            for cell in cells:
                cell.send_messages()
        for cell in cells:
            cell.deliver()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rtt", type=int, nargs="+", required=True, help="round-trip times in milliseconds")
    parser.add_argument("--loss", type=float, nargs="+", required=True, help="loss probabilities per packet")
    parser.add_argument("--seconds", type=int, default=240, help="length of the measurement, after the warm-up")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    os.nice(-20)
    cells = [Cell(rtt, loss, arguments.seed) for rtt in arguments.rtt for loss in arguments.loss]
    run(cells, WARMUP_SECONDS)
    for cell in cells:
        cell.clear()
    run(cells, arguments.seconds)
    print("rtt_ms,loss,cubic_bytes_per_s,reno_bytes_per_s,mean_ms,p50_ms,p99_ms,relay_late_p50_ms,relay_late_p99_ms")
    for cell in cells:
        print(*cell.row(arguments.seconds), sep=",")


if __name__ == "__main__":
    main()
