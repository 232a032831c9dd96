package dev.lockstep.cli.study;

import dev.lockstep.cli.AddedProtocols;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.RunPlaces;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of a sweep that can be carried out on other machines: a mixin. */
final class PlaceOption {

    @Option(
            names = "--on",
            paramLabel = "MASTER",
            description =
                    "Carries out the runs on Apache Spark: spark://HOST:PORT, or local[*]. That takes the optional part"
                            + " of Lockstep for Spark.")
    private @Nullable String address;

    /** Opens what was asked for; null if the runs take place here. */
    @Nullable
    RunPlace open() {
        return address == null ? null : RunPlaces.of(address).open(address, AddedProtocols.filesInUse());
    }
}
