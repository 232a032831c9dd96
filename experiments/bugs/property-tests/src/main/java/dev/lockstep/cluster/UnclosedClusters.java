package dev.lockstep.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.store.ConsoleText;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Checks and reports the clusters of tests that have no {@link ClusterTest}. JUnit finds it by {@link java.util.ServiceLoader}.
 * A listener cannot fail a test, so a violation in a cluster that was never closed fails the whole test run at its end.
 */
@Internal
public final class UnclosedClusters implements LauncherSessionListener, TestExecutionListener {

    private final Map<String, ClusterScope> scopes = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    /** For {@link java.util.ServiceLoader}. */
    public UnclosedClusters() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        session.getLauncher().registerTestExecutionListeners(this);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        scopes.put(test.getUniqueId(), ClusterScope.open());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        ClusterScope scope = scopes.remove(test.getUniqueId());
        if (scope == null) {
            return;
        }
        scope.leave();
        if (scope.isEmpty()) {
            return;
        }
        try {
            report(new TestDirectory(name(test), id(test)), scope, result);
        } catch (RunRejectedException thrownByAnEarlierStep) {
            // a run that cannot be simulated has no result
        }
    }

    private void report(TestDirectory test, ClusterScope scope, TestExecutionResult result) {
        String name = test.name();
        Throwable failure = result.getThrowable().orElse(null);
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            failure = scope.unseenFailure().orElse(null);
            if (failure != null) {
                String problem = String.valueOf(failure.getMessage()).replaceFirst("(?s)\n.*", "");
                failures.add(name + " did not close a cluster that had failed: " + problem);
            }
        }
        if (failure == null) {
            scope.warnings().forEach(warning -> ConsoleText.standardOutput().println(name + ": " + warning));
        } else {
            ConsoleText.standardOutput().println(name + " failed");
            scope.explain(test, failure).forEach(ConsoleText.standardOutput()::println);
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        List<String> found = List.copyOf(failures);
        failures.clear();
        if (!found.isEmpty()) {
            // one line, because Surefire drops the first of several
            throw new AssertionError(String.join(" | ", found));
        }
    }

    /** The invocations of a parameterized test share an id. */
    private static String id(TestIdentifier test) {
        return test.getSource().map(Object::toString).orElseGet(test::getUniqueId);
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName().replaceFirst(".*[.$]", "") + "." + method.getMethodName()
                : test.getDisplayName();
    }
}
