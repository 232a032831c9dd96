package dev.lockstep.explore.rounds;

import dev.lockstep.explore.generate.FaultTiming;
import dev.lockstep.explore.generate.PowerFailures;
import dev.lockstep.explore.generate.SlowThreadGenerator;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Plays the rounds of one run. A round brings an absent replica back, takes another out, and ends when writes succeed again or a
 * replica reaches a chosen I/O site. Each run uses a subset of the techniques, because one can mask the effect of another.
 *
 * <p>A run may also lose the quorum, read from a deposed leader, slow disks and threads, or compare the servers' data.
 */
final class Nemesis {
    private static final int ROUNDS = 30;

    /** After this many rounds without an acknowledged write, more faults could only hide a cluster that is stuck. */
    private static final int MAX_UNSERVED_ROUNDS = 3;

    private static final int ROUND_TIMEOUTS = 4;

    /** The most acknowledged writes that a round waits for. */
    private static final int MAX_WRITES = 3;

    private static final double HALF = 0.5;

    /** The fraction of the rounds in which no replica is absent. */
    private static final double ALL_PRESENT = 0.2;

    /** The probability of choosing the leader instead of any replica. */
    private static final double LEADER = 0.6;

    private static final List<Double> SHARES_OF_ROUNDS = List.of(0.0, 0.3, 0.6);
    private static final int NOBODY = -1;

    private final LiveRun run;
    private final Subject subject;
    private final ReactiveLoad load;
    private final SiteTracker sites;
    private final Outages outages;
    private final long seed;
    private final KeyedDraw ofRun;
    private final PowerFailures powerFailures;
    private final List<FaultType> kinds;

    /** The number of replicas that are absent while the others serve. */
    private final int spare;

    Nemesis(LiveRun run, Subject subject, ReactiveLoad load, SiteTracker sites, long seed) {
        this.run = run;
        this.subject = subject;
        this.load = load;
        this.sites = sites;
        this.outages = new Outages(run, subject, load);
        this.seed = seed;
        this.ofRun = new KeyedDraw(seed, "explore", "nemesis", 0);
        this.powerFailures = PowerFailures.of(subject.scenario(), seed);
        this.kinds = chooseKinds();
        Deployment<?> group = Deployment.ofOneGroup(subject.scenario());
        int survived = group.newQuorum()
                .survivedFailures(
                        IntStream.range(0, subject.replicas().size()).boxed().toList());
        this.spare = Math.min(
                survived,
                ofRun.happens("bare quorum", HALF) ? subject.replicas().size() - 1 : 1);
    }

    private List<FaultType> chooseKinds() {
        List<FaultType> possible = Outages.KINDS.stream()
                .filter(kind -> subject.replicas().stream().anyMatch(replica -> outages.allows(kind, replica)))
                .toList();
        List<FaultType> usual = possible.stream()
                .filter(kind -> kind != FaultType.CRASH || powerFailures != PowerFailures.NEVER)
                .toList();
        List<FaultType> offered = usual.isEmpty() ? possible : usual;
        List<FaultType> chosen =
                offered.stream().filter(kind -> ofRun.happens(kind.key(), HALF)).toList();
        return chosen.isEmpty() ? List.of(ofRun.oneOf("kind", offered)) : chosen;
    }

    /** Plays the rounds, and heals all faults. */
    void play() {
        load.awaitWrites(MAX_WRITES, () -> false, subject.timeouts(ExternalSystem.TIMEOUTS_TO_RECOVER));
        if (kinds.contains(FaultType.CRASH)) {
            run.runUntil(() -> false, powerFailures.warmUp());
        }
        slowDown();
        int unserved = 0;
        for (int round = 0; round < ROUNDS && unserved < MAX_UNSERVED_ROUNDS; round++) {
            KeyedDraw draw = new KeyedDraw(seed, "explore", "round", round);
            strike(draw);
            unserved = awaitRecovery(draw) ? 0 : unserved + 1;
        }
        outages.bringAllBack();
        run.heal();
    }

    /** Slow disks and threads prolong each recovery, so that more faults interrupt one. */
    private void slowDown() {
        FaultTiming times = FaultTiming.of(subject.scenario(), new Environment(subject.scenario()), run.now());
        for (int replica : subject.replicas()) {
            NodeTarget node = NodeTarget.node(replica);
            if (ofRun.happens("slow disks", 1.0 / 3)) {
                double factor = Math.rint(10 * StrictMath.pow(30, ofRun.unit("disk " + replica)));
                run.begin(at -> new NodeFault.Slow(node, at, null, 1, factor));
            }
            if (subject.hasThreads() && ofRun.happens("slow threads", HALF)) {
                run.begin(at -> SlowThreadGenerator.on(node, ofRun, times, at, null));
            }
        }
    }

    private void strike(KeyedDraw draw) {
        FaultType kind = draw.oneOf("kind", kinds);
        int victim = victim(draw, kind);
        if (victim == NOBODY) {
            outages.bringAllBack();
            return;
        }
        if (kind.nodeState() == FaultType.NodeState.DOWN && draw.happens("restart all", sites.isHit() ? 0.4 : 0.1)) {
            restartOthers(victim, kind, draw);
        }
        List<Integer> absent = outages.absent();
        if (absent.size() >= spare && (absent.isEmpty() || draw.happens("no quorum", share("no quorum")))) {
            loseQuorum(spared(victim, kind, draw), kind, draw);
            return;
        }
        if (absent.size() >= spare) {
            outages.bringBack(absent.get(0));
        }
        if (!outages.takeOut(victim, kind, draw)) {
            // the fault model wants replicas to catch up first
            outages.bringAllBack();
            load.run(subject.timeouts(AllowedFaults.CATCH_UP_TIMEOUTS));
            outages.takeOut(victim, kind, draw);
        } else if (victim == load.leader() && outages.hasClient(victim) && draw.happens("deposed", 0.25)) {
            deposeUnnoticed(victim);
        }
    }

    private double share(String technique) {
        return ofRun.oneOf(technique, SHARES_OF_ROUNDS);
    }

    /** Chooses the replica at the site, the leader, any replica or none. */
    private int victim(KeyedDraw draw, FaultType kind) {
        List<Integer> candidates = candidates(kind);

        if (candidates.isEmpty()
                || (!sites.isHit() && !outages.absent().isEmpty() && draw.happens("all present", ALL_PRESENT))) {
            return NOBODY;
        }
        if (candidates.contains(load.leader()) && draw.happens("leader", sites.isHit() ? HALF : LEADER)) {
            return load.leader();
        }
        return candidates.contains(sites.hit()) ? sites.hit() : draw.oneOf("replica", candidates);
    }

    private List<Integer> candidates(FaultType kind) {
        return outages.present().stream()
                .filter(replica -> outages.allows(kind, replica))
                .toList();
    }

    /** May replace the leader by a follower, so that the leader accepts writes that it cannot commit. */
    private int spared(int victim, FaultType kind, KeyedDraw draw) {
        List<Integer> followers = candidates(kind).stream()
                .filter(replica -> replica != load.leader())
                .toList();
        return victim == load.leader() && !sites.isHit() && !followers.isEmpty() && draw.happens("spare leader", HALF)
                ? draw.oneOf("follower", followers)
                : victim;
    }

    private void restartOthers(int victim, FaultType kind, KeyedDraw draw) {
        for (int replica : candidates(kind)) {
            if (replica != victim && outages.takeOut(replica, kind, draw)) {
                outages.bringBack(replica);
            }
        }
    }

    /** Takes out one replica too many, under writes. Then it returns, or the one that has been absent longest. */
    private void loseQuorum(int victim, FaultType kind, KeyedDraw draw) {
        if (outages.takeOut(victim, kind, draw)) {
            load.writeOnce();
            load.writeOnce();
            load.run(subject.timeouts(draw, "without quorum", 0.1, 1));
            outages.bringBack(
                    draw.happens("victim returns", HALF)
                            ? victim
                            : outages.absent().get(0));
        }
    }

    /** Pauses a leader that is cut off until its successor has committed a write. It then finds its client's read of that key. */
    private void deposeUnnoticed(int leader) {
        outages.pause(leader).ifPresent(pause -> {
            load.awaitWrites(1, () -> false, subject.timeouts(ROUND_TIMEOUTS));
            load.run(subject.timeouts(0.005));
            run.end(pause);
        });
    }

    /** Applies the load until the round ends, and returns false if it has timed out. */
    private boolean awaitRecovery(KeyedDraw draw) {
        sites.arm(draw, draw.happens("site", share("sites")) ? draw.oneOf("site probability", List.of(0.1, 0.4)) : 0);
        boolean isProlonged = outages.absent().isEmpty() || draw.happens("prolonged", HALF);
        Duration earliestEnd = run.now().plus(isProlonged ? subject.timeouts(draw, "length", 0.1, 1) : Duration.ZERO);
        boolean isServed = load.awaitWrites(
                1 + (int) draw.below("writes", MAX_WRITES), sites::isHit, subject.timeouts(ROUND_TIMEOUTS));
        if (run.now().compareTo(earliestEnd) < 0) {
            run.runUntil(sites::isHit, earliestEnd);
            load.awaitWrites(1, sites::isHit, subject.timeouts(2));
        }
        sites.disarm();
        if (isServed && !sites.isHit()) {
            load.run(subject.timeouts(0.005));
            inspect(draw);
        }
        return isServed || sites.isHit();
    }

    private void inspect(KeyedDraw draw) {
        if (draw.happens("rest", HALF)) {
            load.rest(draw);
        }
        if (subject.scenario().checksLinearizability()
                && subject.scenario().deployment().capabilities().readsFromOneServer()
                && draw.happens("compare", 0.15)) {
            load.compare(
                    draw,
                    outages.present().stream()
                            .filter(replica -> subject.ids().within(replica)
                                    < subject.ids().one().servers())
                            .toList());
        }
    }
}
