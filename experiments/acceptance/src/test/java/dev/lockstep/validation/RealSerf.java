package dev.lockstep.validation;

import static dev.lockstep.validation.Sandbox.hostAndPort;

import dev.lockstep.validation.Samples.Quantity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.ThreadLocalRandom;

/** A real Serf cluster. Each agent advertises the address of its proxy, so both UDP and TCP traffic are delayed. */
final class RealSerf {

    private record Agent(String name, Process process, String advertised, String rpcAddress) {}

    private final Sandbox sandbox;
    private final Setup setup;
    private final String program = Sandbox.program("serf", "serf");
    private final List<Agent> agents = new ArrayList<>();

    /** Starts the agents, and waits until all know each other and the gossip about their joining has ended. */
    RealSerf(Sandbox sandbox, Setup setup) throws IOException, InterruptedException {
        this.sandbox = sandbox;
        this.setup = setup;
        for (int i = 0; i < setup.members(); i++) {
            Agent agent = start("agent" + i);
            agents.add(agent);
            awaitAll(List.of(agent), "Serf agent running!");
            // An agent's timers keep the phase of its start, which on separate machines is arbitrary.
            Thread.sleep(ThreadLocalRandom.current().nextLong(probeIntervalMillis()));
        }
        for (Agent agent : agents) {
            awaitAll(agents, "EventMemberJoin: " + agent.name() + " ");
        }
        Thread.sleep(50 * gossipIntervalMillis());
    }

    private Agent start(String name) throws IOException {
        InetSocketAddress address = sandbox.freeAddress();
        String advertised = hostAndPort(sandbox.proxy(address, setup.oneWayDelay()));
        String rpcAddress = hostAndPort(sandbox.freeAddress());
        List<String> command = new ArrayList<>(List.of(
                program,
                "agent",
                "-node=" + name,
                "-bind=" + hostAndPort(address),
                "-advertise=" + advertised,
                "-rpc-addr=" + rpcAddress,
                "-profile=" + setup.profile(),
                "-log-level=info"));
        agents.forEach(earlier -> command.add("-join=" + earlier.advertised()));
        return new Agent(name, sandbox.start(command), advertised, rpcAddress);
    }

    /** Sends user events from random agents, one at a time, and times each from its origin to the last agent. */
    Samples sendEvents(int count) throws IOException, InterruptedException {
        Samples samples = new Samples();
        for (int i = 0; i < count; i++) {
            String name = "event-" + i + "-end";
            sandbox.start(
                    List.of(program, "event", "-rpc-addr=" + randomAgent().rpcAddress(), "-coalesce=false", name));
            LongSummaryStatistics received = awaitAll(agents, "Received event: user-event: " + name);
            samples.addEventSpread(received.getMax() - received.getMin());
            // Lets the retransmissions end, and keeps the next event independent of the agents' gossip timers.
            Thread.sleep(ThreadLocalRandom.current().nextLong(4 * gossipIntervalMillis(), 5 * gossipIntervalMillis()));
        }
        return samples;
    }

    /** Kills a random agent, and times when the first and the last of the others declare it failed. */
    Samples killAgent() throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextLong(5 * probeIntervalMillis()));
        Agent victim = randomAgent();
        agents.remove(victim);
        long killNanos = sandbox.kill(victim.process());
        LongSummaryStatistics detected = awaitAll(agents, "EventMemberFailed: " + victim.name() + " ");
        Samples samples = new Samples();
        samples.addNanos(Quantity.FIRST_DETECTION, detected.getMin() - killNanos);
        samples.addNanos(Quantity.LAST_DETECTION, detected.getMax() - killNanos);
        return samples;
    }

    /** The times at which the agents first log a text. */
    private LongSummaryStatistics awaitAll(List<Agent> expected, String text) throws InterruptedException {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        for (Agent agent : expected) {
            nanos.accept(sandbox.await(
                            agent.name() + " to log \"" + text + "\"",
                            line -> line.process().equals(agent.process())
                                    && line.text().contains(text))
                    .nanos());
        }
        return nanos;
    }

    private Agent randomAgent() {
        return agents.get(ThreadLocalRandom.current().nextInt(agents.size()));
    }

    private long probeIntervalMillis() {
        return setup.profile().equals("wan") ? 5_000 : 1_000;
    }

    private long gossipIntervalMillis() {
        return setup.profile().equals("wan") ? 500 : 200;
    }
}
