package dev.lockstep.canary;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.MutualExclusion;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Total and partial defects of an application, and the correct application, each with every excuse of its check. */
class ApplicationMatrixTest {

    private static final int END_MILLIS = 20_000;

    private final List<Map.Entry<Integer, String>> script = new ArrayList<>();
    private String faults = "";
    private String settings = "";

    enum Loss {
        NONE,
        ALL,
        ONE,
        FROM_HALF_TIME,
        NEAR_THE_END,
        ONE_PRODUCER,
        ONE_CONSUMER,
        SHARED_IDS,
        REUSED_IDS,
        IDS_OF_TWO_KEYS
    }

    enum Delay {
        NONE,
        SLOW_START,
        ONE_SLOW_MESSAGE,
        RETRY_AFTER_THE_END,
        IN_FLIGHT,
        OLD_FAULT,
        LATE_FAULT,
        OTHER_BACKLOG,
        REDELIVERY,
        RESEND_AFTER_RESTART,
        DEADLINE
    }

    enum LockDefect {
        NONE,
        OVERLAP,
        LATE_OVERLAP,
        LOST,
        LOST_LATE,
        NEVER_RELEASED,
        ONE_CONTENDER_LEFT
    }

    enum LockExcuse {
        NONE,
        OTHER_LOCK,
        LEADER,
        LOCKS_OF_ITEMS,
        CRASHED_HOLDER,
        PAUSED_HOLDER,
        LONG_BREAK,
        EXIT
    }

    private static Stream<Arguments> cells(Enum<?>[] defects, Enum<?>[] excuses) {
        return Stream.of(defects).flatMap(defect -> Stream.of(excuses).map(excuse -> Arguments.of(defect, excuse)));
    }

    static Stream<Arguments> deliveries() {
        return cells(Loss.values(), Delay.values());
    }

    static Stream<Arguments> locks() {
        return cells(LockDefect.values(), LockExcuse.values());
    }

    /** Nodes 0 and 1 produce, and nodes 2 and 3 consume. */
    @Tag("ci")
    @ParameterizedTest
    @MethodSource("deliveries")
    void onlyAnApplicationWithoutLossesPasses(Loss loss, Delay delay) {
        for (int order = 0; order < 50; order++) {
            int millis = 400 + order * 500;
            int id = switch (loss) {
                case SHARED_IDS -> order / 2;
                case REUSED_IDS, IDS_OF_TWO_KEYS -> order % 20;
                default -> order;
            };
            emit(millis, order % 2, "sent id=" + id + " key=" + (loss == Loss.IDS_OF_TWO_KEYS ? order / 20 : 0));
            if (!isLost(loss, order)) {
                emit(arrival(delay, order, millis), order % 3 == 0 ? 3 : 2, "received id=" + id);
            }
        }
        add(delay);
        assertVerdict(
                "delivery",
                Delivery.NAME,
                switch (loss) {
                    case NONE -> delay == Delay.OTHER_BACKLOG ? UNDECIDED : PASSED;
                    case ALL -> delay == Delay.OTHER_BACKLOG ? UNDECIDED : FAILED;
                    case SHARED_IDS, REUSED_IDS, IDS_OF_TWO_KEYS -> UNDECIDED;
                    default -> delay == Delay.OTHER_BACKLOG && loss == Loss.ONE_PRODUCER ? UNDECIDED : FAILED;
                });
    }

    private static boolean isLost(Loss loss, int order) {
        return switch (loss) {
            case NONE -> false;
            case ALL -> true;
            case ONE -> order == 7;
            case FROM_HALF_TIME -> order > 20 && order % 5 == 0;
            case NEAR_THE_END -> order == 38;
            case ONE_PRODUCER, SHARED_IDS -> order % 2 == 1;
            case ONE_CONSUMER -> order % 3 == 0;
            case REUSED_IDS, IDS_OF_TWO_KEYS -> order >= 20;
        };
    }

    private static int arrival(Delay delay, int order, int sentMillis) {
        return switch (delay) {
            case SLOW_START -> Math.max(10_000, sentMillis + 1);
            case ONE_SLOW_MESSAGE -> sentMillis + (order == 2 ? 15_000 : 1);
            case RETRY_AFTER_THE_END -> sentMillis + (order == 2 ? 240_000 : 1);
            case IN_FLIGHT -> sentMillis + 200;
            default -> sentMillis + 1;
        };
    }

    private void add(Delay delay) {
        switch (delay) {
            case OLD_FAULT -> faults = "{pause: {node: 2, at: 1s, lasts: 2s}}";
            case LATE_FAULT -> faults = "{pause: {node: 2, at: 18s, lasts: 30s}}";
            case DEADLINE -> settings = "within: 2s";
            case OTHER_BACKLOG, REDELIVERY -> {
                for (int step = 0; step < 40; step++) {
                    String id = " id=other" + (delay == Delay.REDELIVERY ? 0 : step);
                    if (step == 0 || delay == Delay.OTHER_BACKLOG) {
                        emit(step, 4, "sent" + id);
                    }
                    emit(1_000 + step * 10_000, 4, "received" + id);
                }
            }
            case RESEND_AFTER_RESTART -> {
                faults = "{kill: {node: 4, at: 2s}}, {restart: {node: 4, at: 3s}}";
                for (int millis : List.of(1_000, 4_000)) {
                    emit(millis, 4, "sent id=other");
                    emit(millis + 1, 2, "received id=other");
                }
            }
            default -> {}
        }
    }

    /** Nodes 0 and 1 take turns. */
    @ParameterizedTest
    @MethodSource("locks")
    void onlyAnExclusiveLockThatChangesHandsPasses(LockDefect defect, LockExcuse excuse) {
        int turns = switch (defect) {
            case LOST, NEVER_RELEASED -> 4;
            case LOST_LATE -> 24;
            default -> excuse == LockExcuse.EXIT ? 30 : 40;
        };
        for (int turn = 0; turn < turns; turn++) {
            int millis = 1_000 + turn * 500 + (excuse == LockExcuse.LONG_BREAK && turn >= 30 ? 60_000 : 0);
            int node = defect == LockDefect.ONE_CONTENDER_LEFT && turn > 3 ? 0 : turn % 2;
            boolean overlaps = defect == LockDefect.OVERLAP || (defect == LockDefect.LATE_OVERLAP && turn == 27);
            emit(millis, node, "acquired lock=a");
            if (defect != LockDefect.NEVER_RELEASED || turn < turns - 1) {
                emit(millis + (overlaps ? 600 : 100), node, "released lock=a");
            }
        }
        add(excuse);
        assertVerdict(
                "mutualExclusion",
                MutualExclusion.NAME,
                switch (defect) {
                    case NONE -> PASSED;
                    case OVERLAP, LATE_OVERLAP -> FAILED;
                    // a worker that finishes last looks the same
                    case ONE_CONTENDER_LEFT -> excuse == LockExcuse.EXIT ? PASSED : UNDECIDED;
                    default -> UNDECIDED;
                });
    }

    private void add(LockExcuse excuse) {
        switch (excuse) {
            case OTHER_LOCK, LOCKS_OF_ITEMS -> {
                for (int turn = 0; turn < END_MILLIS / 500; turn++) {
                    String lock = " lock=b" + (excuse == LockExcuse.OTHER_LOCK ? 0 : turn);
                    emit(turn * 500 + 200, turn % 2, "acquired" + lock);
                    emit(turn * 500 + 300, turn % 2, "released" + lock);
                }
            }
            case LEADER -> {
                faults = "{pause: {node: 2, at: 5s, lasts: 1s}}";
                emit(100, 2, "acquired lock=leader");
                emit(6_100, 2, "released lock=leader");
                emit(6_200, 3, "acquired lock=leader");
            }
            case CRASHED_HOLDER -> {
                faults = "{kill: {node: 2, at: 200ms}}";
                emit(100, 2, "acquired lock=a");
            }
            case PAUSED_HOLDER -> faults = "{pause: {node: 0, at: 1050ms, lasts: 200ms}}";
            case EXIT -> faults = "{kill: {node: 0, at: 15800ms}}, {kill: {node: 1, at: 15800ms}}";
            default -> {}
        }
    }

    private void emit(int millis, int node, String event) {
        script.add(Map.entry(millis, millis + "ms " + node + " " + event));
    }

    private void assertVerdict(String field, String name, CheckStatus expected) {
        String lines = script.stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(";"));
        Scenario scenario = Scenario.fromYaml("{protocol: scripted-application, nodes: 5, clients: 0, duration: "
                + END_MILLIS + "ms, options: {script: '" + lines + "'}, faults: [" + faults + "], checks: {" + field
                + ": {" + settings + "}}}");
        CheckResult check = Runner.run(scenario, 1).checks().stream()
                .filter(result -> result.name().equals(name))
                .findFirst()
                .orElseThrow();
        assertThat(check.status()).as(check.reason()).isEqualTo(expected);
    }
}
