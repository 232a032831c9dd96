package dev.lockstep.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The first screen of a stale read has its cause, for each built-in protocol. */
@Tag("browser")
@Tag("slow")
@Tag("full")
class StaleReadPageTest {

    private static final String SCENARIO = """
        {nodes: 4, duration: 4s, checks: {linearizability: true, invariants: false}, %s,
         network: {topology: {mesh: {delay: {uniform: {min: 1ms, max: 40ms}}}}},
         workload: {openLoop: {rate: 80, operations: {keys: {count: 12}}}}}
        """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: gossip",
                "protocol: raft, options: {reads: {mode: LOCAL_STALE}}",
                "protocol: pbft, faults: [crash: {node: [0, 1, 2, 3], at: 1500ms, lasts: 100ms, disk: WIPE}]"
            })
    void itNamesTheWriteTheNodesThatItReachedAndTheNodeThatAnswered(String protocol) throws Exception {
        Path page = pageOfStaleRead(Scenario.fromYaml(SCENARIO.formatted(protocol)));
        Browser browser = Browser.start(folder.resolve("profile"));
        try {
            for (int width : new int[] {400, 1_280}) {
                browser.open(page, width, false);
                await(browser, "document.documentElement.dataset.drawn");
                assertThat(browser.evaluate("cause.getBoundingClientRect().bottom < innerHeight")
                                .asBoolean(false))
                        .isTrue();
                assertThat(browser.evaluate("document.documentElement.scrollWidth")
                                .asInt(0))
                        .isEqualTo(width);
            }
            Matcher cause = Pattern.compile(
                            "Stale read: get (k\\d+) .* missed put \\1 .* came from node \\d.* had reached node \\d.*")
                    .matcher(browser.evaluate("cause.textContent").asString(""));
            assertThat(cause.matches())
                    .as(browser.evaluate("cause.textContent").asString(""))
                    .isTrue();
            assertThat(browser.evaluate("summary.innerText").asString(""))
                    .contains("put " + cause.group(1))
                    .doesNotContain("with no value");
            assertThat(browser.evaluate("!summary.hidden && links.offsetTop + links.offsetHeight"
                                    + " <= links.parentElement.offsetTop + links.parentElement.offsetHeight")
                            .asBoolean(false))
                    .as("the trace and the whole line 'caused by' are shown")
                    .isTrue();
            assertThat(browser.evaluate("[...document.querySelectorAll('.step code')].map(one => one.textContent)"))
                    .extracting(JsonNode::asString)
                    // the text of a batch may name only its first key
                    .filteredOn(content -> content.matches("\\[[^\\[]*operation=(put|get) k\\d.*"))
                    .isNotEmpty()
                    .allMatch(content -> content.matches(".*\\b" + cause.group(1) + "\\b.*"), "names the key");
            assertThat(browser.complaints()).isEmpty();
        } finally {
            browser.close();
        }
    }

    private Path pageOfStaleRead(Scenario scenario) throws IOException {
        Path page = folder.resolve("failure.html");
        for (long seed = 1; seed <= 50; seed++) {
            RunResult result = Runner.run(scenario, seed);
            if (!result.held()) {
                Recording.of(
                                scenario,
                                seed,
                                result.violations().getFirst(),
                                Recording.USUAL_EVENTS,
                                ProgressListener.NONE)
                        .write(page, Recording.USUAL_EVENTS);
                return page;
            }
        }
        throw new AssertionError("no seed has a stale read");
    }

    private static void await(Browser browser, String condition) throws InterruptedException {
        browser.evaluate("new Promise(done => { const look = () => (" + condition
                + ") ? done() : requestAnimationFrame(look); look(); })");
    }
}
