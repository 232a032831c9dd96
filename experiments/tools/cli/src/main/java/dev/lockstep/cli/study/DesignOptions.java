package dev.lockstep.cli.study;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.sweep.Design;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.node.StringNode;

/** The mixin that selects a sweep's experimental design . */
final class DesignOptions {

    @Option(
            names = "--design",
            paramLabel = "NAME",
            converter = KindName.class,
            description = "Experimental design: grid runs every combination; random, latin-hypercube and sobol"
                    + " sample --cells combinations and accept ranges without a step, such as 0..0.2.")
    private Design.@Nullable Kind kind;

    @Option(
            names = "--cells",
            paramLabel = "N",
            description = "Number of combinations to sample, for designs other than grid.")
    private @Nullable Integer cells;

    @Option(
            names = "--design-seed",
            paramLabel = "SEED",
            description = "Seed for sampling the design, independent of the run seeds. Default: 1.")
    private @Nullable Long seed;

    /** Returns the design, with defaults from the sweep file. */
    Design of(Optional<SweepFile> file) {
        Design written = file.map(SweepFile::design).orElse(Design.GRID);
        Design.Kind wanted = Objects.requireNonNullElse(kind, written.kind());
        int ofKind = wanted == Design.Kind.GRID && cells == null ? 0 : written.cells();
        return new Design(
                wanted, Objects.requireNonNullElse(cells, ofKind), Objects.requireNonNullElse(seed, written.seed()));
    }

    /** Parses a design name as leniently as a sweep file does. */
    static final class KindName implements ITypeConverter<Design.Kind> {

        @Override
        public Design.Kind convert(String text) {
            try {
                return LockstepMapper.json().bind(StringNode.valueOf(text), Design.Kind.class);
            } catch (InvalidInputException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()).replaceFirst("^value=", "--design "));
            }
        }
    }
}
