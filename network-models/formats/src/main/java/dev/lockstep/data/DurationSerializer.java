package dev.lockstep.data;

import java.time.Duration;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/** Serializes a duration in its canonical form. */
final class DurationSerializer extends StdScalarSerializer<Duration> {

    DurationSerializer() {
        super(Duration.class);
    }

    @Override
    public void serialize(Duration value, JsonGenerator generator, SerializationContext provider) {
        generator.writeString(DurationText.format(value));
    }
}
