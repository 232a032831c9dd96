package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChatTextTest {

    @Test
    void mentionsLinksAndFormattingAreNeutralized() {
        assertThat(ChatText.encode("<!here> @all [a](https://example.org)\n*b* _c_ `d` &"))
                .isEqualTo("&lt;!here&gt; ＠all [a]（https：//example.org) ＊b＊ ＿c＿ ｀d｀ &amp;");
    }

    @Test
    void ordinaryTextIsUnchanged() {
        String text = "raft_quorums, seed 1: nodes [0, 1] (term 2) at 1.5s";
        assertThat(ChatText.encode(text)).isEqualTo(text);
    }
}
