import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks that a system serves requests before and after its faults. {@code .ci/examples systems} calls it. */
public final class CheckSystem {

    private CheckSystem() {}

    /** Takes {@code FILE RUNS}, and prints one line for each run of the same seed. */
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        Scenario scenario =
                ScenarioTree.parse(Files.readString(file)).readFrom(file).bind();
        for (int run = 0; run < Integer.parseInt(arguments[1]); run++) {
            System.out.println(check(scenario, Runner.run(scenario, 1)));
        }
    }

    private static String check(Scenario scenario, RunResult result) {
        List<FaultWindow> faults = result.faults();
        require(result.status() == CheckStatus.PASSED, "not all checks held: " + result.violations() + result.checks());
        require(!faults.isEmpty(), "the scenario has no fault");
        require(faults.stream().allMatch(FaultWindow::hadEffect), "a fault had no effect: " + faults);
        double begin =
                faults.stream().mapToDouble(FaultWindow::fromSeconds).min().orElseThrow();
        double end =
                faults.stream().mapToDouble(FaultWindow::untilSeconds).max().orElseThrow();
        long before = succeeded(result, 0, (long) begin);
        long after =
                succeeded(result, (long) Math.ceil(end), scenario.duration().toSeconds());
        String counts = before + " operations succeeded before the faults and " + after + " after them";
        require(before > 0 && after > 0, counts + "; errors: " + result.errors());
        return "fingerprint " + result.fingerprint() + ", " + counts;
    }

    private static long succeeded(RunResult result, long fromSecond, long untilSecond) {
        return result.succeededPerSecond().stream()
                .limit(untilSecond)
                .skip(fromSecond)
                .mapToLong(Long::longValue)
                .sum();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }
}
