package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExtendedObjectTest {

    record Inner(double share) {}

    record Outer(int count, List<Inner> parts) {}

    private static final ExtendedObject EXTENDED =
            new ExtendedObject(new Outer(2, List.of(new Inner(0.5))), "notes", List.of(new Inner(1)));

    private static final String JSON = "{\"count\":2,\"parts\":[{\"share\":0.5}],\"notes\":[{\"share\":1.0}]}";

    @Test
    void theFieldEndsOnlyTheOutermostObject() {
        StringWriter out = new StringWriter();
        LockstepMapper.json().write(List.of(EXTENDED), out);

        assertThat(out).hasToString("[" + JSON + "]");
    }

    @Test
    void itsTreeHasTheFieldToo() {
        assertThat(LockstepMapper.json().toTree(EXTENDED)).hasToString(JSON);
    }
}
