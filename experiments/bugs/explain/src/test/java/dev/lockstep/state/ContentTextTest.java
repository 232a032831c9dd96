package dev.lockstep.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Derived;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.KeyValueStateMachine;
import dev.lockstep.replication.ReplicaState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContentTextTest {

    private static final long DIGEST = 0x7a3b_9c1d_22e4_f001L;
    private static final KeyValueOperation PUT = new KeyValueOperation.Put("k1", new Value("a", 100));

    private record Append(long index, Object command) {}

    private record Proposal(long digest, Operation operation) {}

    private record Vote(long digest) {}

    private static final class Described {
        private Object content;

        Described(Object content) {
            this.content = content;
        }

        @Override
        public String toString() {
            return "entry " + content;
        }
    }

    private record Cached(String key, @Derived int length) {}

    @Test
    void aDerivedComponentIsNotShown() {
        assertThat(ContentText.of(new Cached("k", 1))).contains("key").doesNotContain("length");
    }

    @Test
    void arraysShowTheirContent() {
        assertThat(ContentText.of(new Append(7, new byte[] {'s', 'e', 't'})))
                .isEqualTo("Append[index=7, command=\"set\"]");
        assertThat(ContentText.of(new byte[] {0, -1})).isEqualTo("0x00ff");
        assertThat(ContentText.of(new byte[4096])).endsWith("… (4096 bytes)");
        assertThat(ContentText.of(List.of(new long[][] {{1, 2}, {3}}))).isEqualTo("[[1, 2], [3]]");
    }

    @Test
    void commandsAreDecodedEvenInTheProtocolsOwnText() {
        byte[] entry = new ReplicaState(new KeyValueStateMachine(), event -> {})
                .command(3, new dev.lockstep.replication.ClientMessage.Request(7, 1, 7, PUT));
        assertThat(ContentText.of(new Described(entry))).isEqualTo("entry put k1 \"a\" (operation 7 of client 3)");
        assertThat(ContentText.of(new Described(PUT))).isEqualTo("entry put k1 \"a\"");
    }

    @Test
    void aDigestIsNamedAfterItsContent() {
        Digests digests = Digests.of(() -> List.of(new Proposal(DIGEST, PUT)));
        assertThat(ContentText.of("", List.of(new Vote(DIGEST), new Vote(~DIGEST), new Vote(DIGEST)), 200, digests))
                .isEqualTo("[Vote[digest=D1(put k1 \"a\")], Vote[digest=D2], Vote[digest=D1(put k1 \"a\")]]");
    }

    @Test
    void aLongListIsReducedToItsRelevantElements() {
        List<Integer> slots = IntStream.range(0, 500).boxed().toList();
        assertThat(ContentText.of("", slots, 100, null, slot -> slot.equals(400)))
                .isEqualTo("[400, and 499 more]");
    }

    @Test
    void cyclicAndHugeValuesAreBounded() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(new Append(1, cycle));
        Described recursive = new Described("");
        recursive.content = recursive;
        assertThat(ContentText.of(cycle)).isEqualTo("[Append[index=1, command=ArrayList…]]");
        assertThat(ContentText.of(recursive)).isEqualTo("Described (unreadable)");
        assertThat(ContentText.of(Collections.nCopies(Integer.MAX_VALUE, "a"), 8))
                .isEqualTo("[a, a, …");
        assertThat(ContentText.of("a😀😀", 3)).isEqualTo("a…");
    }
}
