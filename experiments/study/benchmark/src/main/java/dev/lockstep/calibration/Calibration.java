package dev.lockstep.calibration;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.host.CostModel;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.PayloadMode;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.SharedProcess;
import dev.lockstep.scenario.syntax.FormatHeader;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The measured costs of a protocol on one machine, as stored in a file. Scenarios refer to its parts by name.
 *
 * @param protocol the name of the protocol
 * @param machinery the threading model and transport used, and whether values had their bytes
 * @param java the JVM version
 * @param isDisturbed whether other processes competed for the CPU
 * @param costs the CPU costs of a replica
 * @param disk the disk latencies
 * @param fsyncCpu the CPU time of an fsync
 * @param process the thread overhead that {@code costs} does not cover
 */
public record Calibration(
        String protocol,
        String machinery,
        String java,
        boolean isDisturbed,
        CostModel costs,
        Disk disk,
        Duration fsyncCpu,
        SharedProcess process) {

    static final String WITH_PAYLOADS = ", payloads";

    /**
     * Reads the calibration with the given name.
     *
     * @throws InvalidInputException if its file is missing or invalid
     */
    public static Calibration named(String name) {
        String file = MeasuredParts.file(name);
        String text = TextFiles.read("costs", file);
        try {
            JsonNode tree = FormatHeader.COSTS.removeFrom(
                    "the file", LockstepMapper.yaml().readTree(text));
            if (FittedCosts.isIn(tree)) {
                throw new InvalidInputException(
                        "these costs were fitted to a cluster's benchmark results, so they cannot predict"
                                + " real threads on this machine. Calibrate without --measurements for that, or use 'costs: "
                                + name + "' with run, saturate or sweep");
            }
            return LockstepMapper.yaml().bind(tree, Calibration.class);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a scenario whose simulation predicts how the given scenario performs on real threads on this machine.
     *
     * @param hasFiles whether the real replicas write to files; otherwise they wait for the scenario's modelled disk
     */
    public Scenario predicting(Scenario scenario, boolean hasFiles) {
        return scenario.toBuilder()
                .costs(costs)
                .process(process)
                .disk(hasFiles ? disk : scenario.disk())
                .build();
    }

    /** Returns how this was measured, if a run of the scenario would differ. Pass machinery without files. */
    @Internal
    public Optional<String> mismatch(Machinery run, Scenario scenario) {
        boolean hasPayloads = RealRun.payloadsOf(scenario, run).mode() != PayloadMode.NONE;
        return machinery.equals(run + (hasPayloads ? WITH_PAYLOADS : ""))
                ? Optional.empty()
                : Optional.of(machinery + (machinery.endsWith(WITH_PAYLOADS) ? "" : ", no payloads"));
    }
}
