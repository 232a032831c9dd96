package dev.lockstep.scenario.engine;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rejects the parts of a scenario that real processes cannot reproduce. */
final class ProcessLimits {
    private static final String SUPPORTED =
            "real processes support only kill, stop, restart, pause, partition, isolate, oneWay, heal and the delay of degrade";

    private ProcessLimits() {}

    /** Checks a scenario and its faults, including the generated ones. */
    static void require(Scenario scenario, List<Fault> faults) {
        NetworkConfig network = scenario.network();
        reject(scenario.groups() > 1, "groups");
        reject(scenario.machines() != null, "machines");
        reject(scenario.process() != null, "process");
        reject(scenario.preload() != null, "preload");
        reject(network.loss() > 0, "network.loss");
        reject(network.burstLoss() != null, "network.burstLoss");
        reject(network.corruption() > 0, "network.corruption");
        reject(network.duplication().probability() > 0, "network.duplication");
        reject(network.reordering().probability() > 0, "network.reordering");
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (!isSupported(fault)) {
                boolean isListed = i < scenario.faults().faults().size();
                String field = isListed ? "faults[" + i + "]=" : "the random fault ";
                throw new IllegalArgumentException(
                        field + fault.text() + " must run in virtual time: " + SUPPORTED + advice(fault, isListed));
            }
        }
    }

    private static String advice(Fault fault, boolean isListed) {
        if (!(fault instanceof NodeFault.Crash crash) || crash.disk() == DiskFate.WIPE) {
            return "";
        }
        return ". A crash is a power failure; use kill instead"
                + (isListed ? ", or add --crash-as-kill to the command" : "");
    }

    /** Returns a fault or setting that only traffic through the proxy is subject to. */
    static Optional<String> needsProxy(Scenario scenario, List<Fault> faults) {
        boolean isDefault = scenario.network()
                .withDatagrams()
                .equals(NetworkConfig.defaults().withDatagrams());
        return faults.stream()
                .filter(LinkFault.class::isInstance)
                .map(fault -> "the fault '" + fault.text() + "'")
                .findFirst()
                .or(() -> isDefault ? Optional.empty() : Optional.of("the scenario's network"));
    }

    static void requireEmpty(@Nullable Path directory) {
        if (directory != null && Files.exists(directory)) {
            String[] files = directory.toFile().list();
            if (files == null || files.length > 0) {
                throw new IllegalArgumentException(
                        directory
                                + " must be a new or empty directory, because the checks assume that servers start without data");
            }
        }
    }

    private static boolean isSupported(Fault fault) {
        if (fault instanceof LinkFault.Degrade links) {
            return links.loss() + links.duplicate() + links.reorder() + links.corrupt() == 0;
        } else if (fault instanceof Trigger rolling) {
            return rolling.healthTimeout() != null && rolling.inject().stream().allMatch(ProcessLimits::isSupported);
        }
        return switch (FaultType.of(fault)) {
            case KILL, STOP, RESTART, PAUSE, PARTITION, ISOLATE, ONE_WAY, HEAL -> true;
            default -> false;
        };
    }

    private static void reject(boolean isSet, String field) {
        if (isSet) {
            throw new IllegalArgumentException(
                    field + " must not be set for real processes, which cannot reproduce it");
        }
    }
}
