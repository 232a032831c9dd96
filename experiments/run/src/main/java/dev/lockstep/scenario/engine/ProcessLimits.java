package dev.lockstep.scenario.engine;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.scenario.ReplicaNics;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects the parts of a scenario that real processes cannot reproduce. */
final class ProcessLimits {
    private static final String SUPPORTED = Stream.of(FaultType.values())
            .filter(type -> type.runsOn(FaultType.HostKind.PROCESSES))
            .map(FaultType::key)
            .collect(Collectors.joining(", ", "real processes support only ", ""));

    private ProcessLimits() {}

    /** Checks a scenario and its faults, including the generated ones. */
    static void require(Scenario scenario, List<Fault> faults) {
        NetworkConfig network = scenario.network();
        reject(scenario.groups() > 1, "groups");
        reject(scenario.machines() != null, "machines");
        reject(scenario.process() != null, "process");
        reject(!ReplicaSettings.memoryLimits(scenario).isEmpty(), "memory");
        reject(scenario.preload() != null, "preload");
        reject(network.loss() > 0, "network.loss");
        reject(network.burstLoss() != null, "network.burstLoss");
        reject(network.model() != null, "network.model");
        reject(network.corruption() > 0, "network.corruption");
        reject(network.duplication().probability() > 0, "network.duplication");
        reject(network.reordering().probability() > 0, "network.reordering");
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (!isSupported(fault)) {
                boolean isListed = i < scenario.listedFaults().size();
                String field = isListed ? "faults[" + i + "]=" : "the random fault ";
                throw new IllegalArgumentException(field + fault.text(scenario.cluster())
                        + " must run in virtual time: " + SUPPORTED + advice(fault, isListed));
            }
        }
    }

    private static String advice(Fault fault, boolean isListed) {
        if (FaultType.sparesATransport(fault)) {
            return ". Their proxies carry only TCP, so omit transport";
        } else if (altersMessages(fault)) {
            return ". Of degrade, only the delay is supported"
                    + (FaultType.limitsBandwidth(fault) ? ", not bandwidth" : "");
        } else if (FaultType.of(fault) != FaultType.CRASH || FaultType.mayLoseSyncedData(fault)) {
            return "";
        }
        return ". A crash is a power failure; use kill instead"
                + (isListed ? ", or add --crash-as-kill to the command" : "");
    }

    /** Returns a fault or setting that only traffic through the proxy is subject to. */
    static Optional<String> needsProxy(Scenario scenario, List<Fault> faults) {
        boolean isDefault = !ReplicaNics.haveLimit(scenario)
                && scenario.network()
                        .withDatagrams()
                        .equals(NetworkConfig.defaults().withDatagrams());
        return faults.stream()
                .filter(fault -> FaultType.of(fault).scope() == FaultType.Scope.LINKS)
                .map(fault -> "the fault '" + fault.text(scenario.cluster()) + "'")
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
        return FaultPlan.of(fault)
                .flattened()
                .allMatch(part -> FaultType.of(part).runsOn(FaultType.HostKind.PROCESSES)
                        && !altersMessages(part)
                        && !FaultType.sparesATransport(part));
    }

    /** The proxies forward byte streams, which they can only delay. */
    private static boolean altersMessages(Fault fault) {
        return fault instanceof LinkFault.Degrade links
                && (links.loss() + links.duplicate() + links.reorder() + links.corrupt() > 0
                        || links.bandwidth() != null);
    }

    private static void reject(boolean isSet, String field) {
        if (isSet) {
            throw new IllegalArgumentException(
                    field + " must not be set for real processes, which cannot reproduce it");
        }
    }
}
