package dev.lockstep.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.ForgetfulLog.Ballast;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.Recording;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Clicks, scrubs and searches the page of a failure in a browser. */
@Tag("browser")
@Tag("slow")
@ExtendWith(ForgetfulLog.Registration.class)
class RunPageTest {

    @TempDir
    private static Path directory;

    private static Browser browser;
    private static Path page;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        browser = Browser.start(directory.resolve("profile"));
        page = directory.resolve("run.html");
        ForgetfulLog.record(Ballast.NONE, 1).write(page, Recording.USUAL_EVENTS);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void open() throws InterruptedException {
        open(page, 1280);
    }

    @AfterEach
    void nothingWasLoggedOrRequested() {
        assertThat(browser.complaints()).isEmpty();
        assertThat(browser.requests()).hasSize(1);
    }

    @Test
    void itOpensOnTheViolationWithHeartbeatsFoldedAndTheLogsSideBySide() throws InterruptedException {
        assertThat(text("[role=tab][aria-selected=true]")).isEqualTo("Summary");
        assertThat(text(".step[aria-current]")).contains("Store[slot=0", "✗ same-entries-everywhere");
        assertThat(text(".step b")).contains("node 0 crashes").doesNotContain("Heartbeat");
        assertThat(text(".fold")).contains("Heartbeat");
        assertThat(text(logOf(0))).contains("second", "unsynced");
        assertThat(text(logOf(1) + ".changed")).containsSubsequence("first", "second");
        assertThat(text(logOf(2))).contains("first").doesNotContain("second");
        assertThat(text("#flight")).contains("node 0 → node 2", "second");
    }

    @Test
    void aValueLeadsToItsLastWriteAndTheBrowserLeadsBack() throws InterruptedException {
        select(element(logOf(2)) + ".click()");
        assertThat(text("#event")).contains("node 2 receives Store from node 0", "first");
        select("history.back()");
        assertThat(text("#event")).contains("node 1 receives Store from node 0", "second");
    }

    @Test
    void theScrubberShowsTheStateAtAnyEvent() throws InterruptedException {
        select(input("#scrubber", "100"));
        assertThat(text("#event-time")).startsWith("event 101 ");
        assertThat(text(logOf(1))).contains("first").doesNotContain("second");
        select(input("#scrubber", "5"));
        assertThat(text(logOf(1))).isEmpty();
    }

    @Test
    void aSearchFindsTheCrashThatLostTheWrite() throws InterruptedException {
        select(input("#search", "CRASHES") + ";" + element("#controls") + ".requestSubmit()");
        assertThat(text("#found")).isEqualTo("1 of 1");
        assertThat(text("thead .changed span")).isEqualTo("down");
        assertThat(text(logOf(0))).containsSubsequence("first", "removed");
    }

    @Test
    void playbackStartsOverAndAdvances() throws InterruptedException {
        int first = select(element("#play") + ".click()");
        await("Number(document.documentElement.dataset.selected) > " + first);
        browser.evaluate(element("#play") + ".click()");
        assertThat(text("#play")).isEqualTo("play");
    }

    @Test
    void markupInMessagesAndFieldsStaysText() throws InterruptedException {
        browser.evaluate(element(".fold") + ".click()");
        await(element("#steps") + ".textContent.includes('onerror')");
        browser.evaluate(input("#fields", "extras"));
        assertThat(text("#steps")).contains(ForgetfulLog.MARKUP);
        assertThat(text("#state")).contains(ForgetfulLog.MARKUP).doesNotContain("nextSlot");
        assertThat(browser.evaluate("document.images.length").asInt(0)).isZero();
    }

    @Test
    void aPassingRunHasTheSamePageAlsoOnAPhone() throws InterruptedException {
        Path passing = directory.resolve("raft.html");
        Scenario scenario =
                Scenario.fromYaml("{protocol: raft, nodes: 3, workload: {openLoop: {rate: 5}}, duration: 4s}");
        Recording.of(scenario, 1, null, Recording.USUAL_EVENTS, ProgressListener.NONE)
                .write(passing, Recording.USUAL_EVENTS);
        open(passing, 360);
        assertThat(text(".step")).contains("becomes leader", "commits it");
        assertThat(text("#state")).contains("leader", "commitIndex");
        assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt(0))
                .isEqualTo(360);
        browser.evaluate(element("[aria-controls=timeline]") + ".click()");
        // reads a copy, because Chromium logs a warning when a canvas is read repeatedly
        await("(copy => { const drawn = " + element("canvas")
                + "; if (drawn.width && drawn.height) copy.drawImage(drawn, 0, 0);"
                + " return new Set(new Uint32Array(copy.getImageData(0, 0, 300, 300).data.buffer)).size > 50; })"
                + "(new OffscreenCanvas(300, 300).getContext('2d'))");
    }

    private static void open(Path file, int width) throws InterruptedException {
        browser.open(file, width, width < 600);
        await("document.documentElement.dataset.drawn");
    }

    /** Runs a script that selects an event, and returns the event's number once it is shown. */
    private static int select(String script) throws InterruptedException {
        browser.evaluate("delete document.documentElement.dataset.selected;" + script);
        await("document.documentElement.dataset.selected");
        return browser.evaluate("document.documentElement.dataset.selected").asInt(0);
    }

    private static void await(String condition) throws InterruptedException {
        browser.evaluate("new Promise(done => { const look = () => (" + condition
                + ") ? done() : requestAnimationFrame(look); look(); })");
    }

    private static String text(String selector) throws InterruptedException {
        return browser.evaluate(
                        "[...document.querySelectorAll(\"" + selector + "\")].map(one => one.textContent).join('|')")
                .asString("");
    }

    private static String logOf(int node) {
        return "tr[data-path='log[0]'] td:nth-of-type(" + (node + 1) + ") .value";
    }

    private static String element(String selector) {
        return "document.querySelector(\"" + selector + "\")";
    }

    private static String input(String selector, String value) {
        return "Object.assign(" + element(selector) + ", {value: '" + value + "'}).dispatchEvent(new Event('input'))";
    }
}
