package dev.lockstep.scenario.engine;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ResultRecorder;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the signals of a run's protocol and of its {@link MetricSelection} to its result. Without any, it costs nothing per event. */
final class RunSignals {

    static final RunSignals NONE = new RunSignals(null);

    private final @Nullable ResultRecorder recorder;

    private RunSignals(@Nullable ResultRecorder recorder) {
        this.recorder = recorder;
    }

    /** Passes the recorder, if one is needed, to {@code run}. In a real run, a protocol's signals of messages are absent. */
    static RunSignals attach(RunComponents components, boolean isSimulated, Consumer<RunRecorder> run) {
        Scenario scenario = components.scenario();
        Stream<Metric> ofProtocol = components.deployment().protocol().metrics().stream()
                .filter(metric -> metric.recipe() != null
                        && (isSimulated || !recorderOf(List.of(metric)).needsSimulation()));
        Stream<Metric> selected =
                MetricSelection.of(scenario).added().stream().filter(metric -> metric.recipe() != null);
        List<Metric> metrics = Stream.concat(ofProtocol, selected)
                .filter(metric -> MetricSelection.whyAbsent(metric, scenario).isEmpty())
                .distinct()
                .toList();
        if (metrics.isEmpty()) {
            return NONE;
        }
        ResultRecorder recorder = recorderOf(metrics);
        run.accept(recorder);
        return new RunSignals(recorder);
    }

    private static ResultRecorder recorderOf(List<Metric> metrics) {
        return ((ResultRecorder.Source) Objects.requireNonNull(metrics.get(0).recipe())).recorderOf(metrics);
    }

    /** Runs a step of the recording, whose bad input is no defect of the run. */
    void step(Runnable step) {
        rejecting(() -> {
            step.run();
            return true;
        });
    }

    /** Returns the result with the values of a recording that has ended. */
    <R> R addTo(R result, BiFunction<ResultRecorder, R, R> adder) {
        return rejecting(() -> recorder == null ? result : adder.apply(recorder, result));
    }

    private <R> R rejecting(Supplier<R> step) {
        try {
            return step.get();
        } catch (InvalidInputException e) {
            // the cause shows a study that the run has no defect
            throw recorder == null
                    ? e
                    : new InvalidInputException(String.valueOf(e.getMessage()), new RecordingException(e));
        }
    }

    private static final class RecordingException extends RunRejectedException {

        private static final long serialVersionUID = 1L;

        RecordingException(RuntimeException failure) {
            super(String.valueOf(failure.getMessage()));
            initCause(failure.getCause());
        }

        @Override
        public RunRejectedException copy() {
            return new RecordingException(this);
        }
    }
}
