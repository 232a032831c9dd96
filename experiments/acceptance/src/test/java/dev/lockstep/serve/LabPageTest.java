package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Browser;
import dev.lockstep.recording.HistoryFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What people do in the page, in a browser. With {@code -Dpictures=FOLDER} each step leaves a picture. */
@Tag("browser")
@Timeout(180)
@Tag("slow")
@Tag("full")
class LabPageTest {

    private static final int DESKTOP = 1_280;
    private static final int PHONE = 400;

    /** Lists the labels of a chart that are on one line, and less than a few pixels apart. */
    private static final String TOUCHING_LABELS = """
        [...document.querySelectorAll('.plot svg')].flatMap(chart => {
          const labels = [...chart.querySelectorAll('text')].filter(one => one.textContent.trim());
          const touch = (a, b) => a.left < b.right + 4 && b.left < a.right + 4 && Math.abs(a.top - b.top) < 2;
          return labels.filter((one, at) => labels.slice(at + 1).some(other => touch(one.getBoundingClientRect(), other.getBoundingClientRect())));
        }).map(one => one.textContent)""";

    @TempDir
    private static Path folder;

    private static @Nullable Browser browser;

    @BeforeAll
    static void startBrowser() throws IOException, InterruptedException {
        browser = Browser.start(folder.resolve("profile"));
    }

    @AfterAll
    static void stopBrowser() throws InterruptedException {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void aRunIsStartedWatchedStoppedAndComparedOnDesktopAndPhone() throws Exception {
        HistoryFiles history = new HistoryFiles(folder.resolve("history.duckdb"));
        LabServer.Settings settings = new LabServer.Settings("127.0.0.1", 0, history, 2, null);
        try (LabServer server = new LabServer(settings, List.of(), Map.of(), complaint -> {})) {
            URI address = URI.create(addressOf(server));
            runThrough(address, DESKTOP, false);
            runThrough(address, PHONE, true);
        }
    }

    @Test
    void theFirstClickStartsARunWithLoad() throws Exception {
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 1, null), List.of(), Map.of(), complaint -> {})) {
            browser().open(URI.create(addressOf(server) + "#/start"), DESKTOP, false);
            await("document.getElementById('field-nodes')");
            press("Start");
            look("first", ".verdict.good", "all checks held", DESKTOP);
            assertThat(browser()
                            .evaluate("parseFloat(document.querySelectorAll('dd')[1].textContent)")
                            .doubleValue(0))
                    .as("operations per second")
                    .isPositive();
        }
    }

    @Test
    void theFormLeadsWithTheShortFieldsAndKeepsEditsUntilItIsReset() throws Exception {
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 1, null), List.of(), Map.of(), complaint -> {})) {
            String address = addressOf(server);
            String latency = "field-network.topology.mesh.delay";
            browser().open(URI.create(address + "#/start/raft-quorums"), DESKTOP, false);
            await("document.getElementById('field-nodes')");
            look("form", ".fields", "Network latency, one way", DESKTOP);
            type(latency, "10ms");
            type("field-shuffleTies", "true");

            go("#/watch");
            look("jobs", "h1", "In progress", DESKTOP);
            go("#/start");
            assertThat(valueOf(latency)).isEqualTo("10ms");
            look("kept", "details[open] .changed", "Shuffle ties", DESKTOP);

            browser().open(URI.create(address + "&again#/start"), PHONE, false);
            assertThat(valueOf(latency)).isEqualTo("10ms");
            look("reloaded", ".changed", "network.latency", PHONE);

            startAfresh();
            assertThat(valueOf(latency)).contains("shiftedLogNormal", "225us");
            assertThat(browser().complaints()).isEmpty();
        }
    }

    @Test
    void twoProtocolsRunWithTheSameEditsAndAreCompared() throws Exception {
        HistoryFiles history = new HistoryFiles(folder.resolve("protocols.duckdb"));
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, history, 1, null), List.of(), Map.of(), complaint -> {})) {
            browser().open(URI.create(addressOf(server) + "#/start"), DESKTOP, false);
            assertThat(valueOf("field-protocol")).isEqualTo("raft");
            type("field-nodes", "4");
            type("field-network.topology.mesh.delay", "10ms");
            type("field-workload.openLoop.rate", "50");
            type("field-duration", "4s");
            look("plain", ".fields", "Protocol", DESKTOP);
            browser()
                    .evaluate("document.getElementById('field-nodes')"
                            + ".dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', bubbles: true}))");
            await("document.querySelector('dd.good')");

            go("#/start");
            assertThat(valueOf("field-protocol")).isEqualTo("raft");
            type("field-protocol", "gossip");
            await("document.activeElement.id === 'field-protocol'");
            assertThat(valueOf("field-nodes")).isEqualTo("4");
            press("Start");
            await("document.querySelector('dd.good')");
            look("gossip", "main p", "network.latency=10ms workload.rate=50", DESKTOP);

            go("#/");
            look("list", "tbody", "gossipnodes=4 network.latency=10ms workload.rate=50 duration=4s", DESKTOP);
            assertThat(textOf("tbody tr:last-child td:nth-child(8)"))
                    .as("Raft's median")
                    .matches("4\\d(\\.\\d+)?");
            browser()
                    .evaluate(
                            "[...document.querySelectorAll('main input[type=checkbox]')].forEach(one => one.click())");
            type("text", "gossip");
            compare();
            look("protocols", "thead tr", "throughput", DESKTOP);
            assertThat(textOf("#part-2 tbody tr")).isEqualTo("protocolgossipraft");

            browser().follow("document.querySelector('#site a')");
            assertThat(valueOf("text")).isEqualTo("gossip");
            assertThat(browser().complaints()).isEmpty();
        }
    }

    @Test
    void twoPressesStartOneRunWhoseStateIsFollowedUntilItIsStopped() throws Exception {
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 2, null), List.of(), Map.of(), complaint -> {})) {
            browser().open(URI.create(addressOf(server) + "#/start/raft-quorums"), DESKTOP, false);
            await("document.getElementById('field-nodes')");
            // holds each POST until the test releases it
            browser()
                    .evaluate(
                            "window.posts = []; const send = fetch; window.fetch = (path, options) => options.method"
                                    + " ? new Promise(go => posts.push({path, go})).then(() => send(path, options)) : send(path, options); 0");
            type("field-duration", "9000h");
            await("posts.length === 1");
            press("Start");
            browser().evaluate("posts[0].go()");
            await("performance.getEntriesByType('resource').some(one => one.name.endsWith('/api/check'))");
            press("Start");
            assertThat(browser().evaluate("posts.map(one => one.path).join()").asString(""))
                    .isEqualTo("/api/check,/api/start");
            browser().evaluate("posts[1].go()");
            await("document.querySelector('dd')?.textContent === 'running'");

            go("#/watch");
            look("running", "tbody", "running", DESKTOP);
            browser()
                    .evaluate(
                            "fetch('/api/stop?token=" + server.token()
                                    + "', {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({id: '1'})}); posts[2].go()");
            await("document.querySelector('tbody').textContent.includes('interrupted')");

            go("#/watch/1");
            await("document.querySelector('main a[href^=\"/report\"]')");
            String report = browser()
                    .evaluate("document.querySelector('main a[href^=\"/report\"]').href")
                    .asString("");
            browser().open(URI.create(report), DESKTOP, false);
            look("partial", "body", "checks and metrics cover only that time", DESKTOP);
        }
    }

    @Test
    void aBusyDatabaseIsAskedAgainAndALostServerOffersNoStop() throws Exception {
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 1, null), List.of(), Map.of(), complaint -> {})) {
            browser().open(URI.create(addressOf(server) + "#/start"), DESKTOP, false);
            await("document.getElementById('field-nodes')");
            browser()
                    .evaluate(
                            "const send = fetch; let busy = 2; window.fetch = (path, options) => window.isDown ? Promise.reject()"
                                    + " : path === '/api/sessions' && busy-- > 0 ? Promise.resolve(Response.json({error: 'busy'}, {status: 503}))"
                                    + " : send(path, options); 0");
            go("#/");
            look("retried", "h1", "Runs", DESKTOP);

            go("#/start");
            await("document.getElementById('field-nodes')");
            type("field-duration", "9000h");
            press("Start");
            await("document.querySelector('dd')?.textContent === 'running'");
            browser().evaluate("window.isDown = true");
            look("lost", ".verdict.bad", "not responding", DESKTOP);
            assertThat(textOf("dd")).isEqualTo("unknown");
            assertThat(browser()
                            .evaluate("document.querySelector('main button').hidden")
                            .booleanValue(false))
                    .isTrue();
        }
    }

    private static String textOf(String selector) throws InterruptedException {
        return browser()
                .evaluate("document.querySelector('" + selector + "').textContent")
                .asString("");
    }

    @Test
    void aTabKeepsItsTokenWithoutACookie() throws Exception {
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 1, null), List.of(), Map.of(), complaint -> {})) {
            browser().open(URI.create(addressOf(server) + "#/start"), DESKTOP, false);
            await("document.getElementById('field-nodes')");

            // like the link from a report
            browser().open(URI.create("http://127.0.0.1:" + server.port() + "/#/watch"), DESKTOP, false);

            look("again", "h1", "In progress", DESKTOP);
            assertThat(browser().evaluate("document.cookie").asString("")).isEmpty();
            assertThat(browser().complaints()).allMatch(complaint -> complaint.contains("401"));
        }
    }

    private static String addressOf(LabServer server) {
        return "http://127.0.0.1:" + server.port() + "/?token=" + server.token();
    }

    private static String valueOf(String id) throws InterruptedException {
        await("document.getElementById('" + id + "')");
        return browser().evaluate("document.getElementById('" + id + "').value").asString("");
    }

    /** Opens the form without the edits of earlier steps. */
    private static void startAfresh() throws InterruptedException {
        go("#/start/raft-quorums");
        await("document.getElementById('field-nodes')");
        browser().evaluate("document.getElementById('field-nodes').remove()");
        press("Reset");
        await("document.getElementById('field-nodes')");
    }

    private static void runThrough(URI address, int width, boolean isDark) throws Exception {
        Browser page = browser();
        page.open(address, width, isDark);
        look("runs", "h1", "Runs", width);

        startAfresh();
        type("field-nodes", "0");
        await("document.getElementById('field-nodes-mistake').textContent.includes('nodes=0')");
        look("mistake", "[aria-invalid]", "", width);
        type("field-nodes", "5");
        type("field-thresholds", "latency.p99<1us");
        press("Start");
        await("document.querySelector('dd.bad') && document.querySelector('.verdict.bad')");
        look("watched", "main table", "latency.p99<1usCROSSED", width);
        assertThat(textOf("dd")).isEqualTo("threshold crossed");
        assertThat(textOf(".headlines")).contains("p50 latency");

        startAfresh();
        type("field-duration", "9000h");
        press("Start");
        await("[...document.querySelectorAll('button')].some(one => one.textContent === 'Stop' && !one.hidden)");
        press("Stop");
        await("document.querySelector('dd').textContent === 'interrupted'");
        look("stopped", "dd.warning", "interrupted", width);

        startAfresh();
        type("field-seed", "2");
        assertThat(page.evaluate(
                                "[...document.getElementById('field-shuffleTies').options].map(one => one.value).join()")
                        .asString(""))
                .isEqualTo("true,false");
        type("field-shuffleTies", "true");
        press("Start");
        await("document.querySelector('dd.good')");
        go("#/");
        await("document.querySelectorAll('main input[type=checkbox]').length >= 2");
        page.evaluate(
                "[...document.querySelectorAll('main input[type=checkbox]')].slice(0, 2).forEach(one => one.click())");
        compare();
        look("compared", "h1", "raft-quorums A compared with raft-quorums B", width);
        assertThat(page.evaluate("getComputedStyle(document.querySelector('.scroll'), '::before').display")
                        .asString(""))
                .as("the hint that a table scrolls")
                .isEqualTo(width == PHONE ? "block" : "none");
        assertThat(page.evaluate(TOUCHING_LABELS)).isEmpty();
        followLinksFromReport(width);
    }

    private static void followLinksFromReport(int width) throws Exception {
        Browser page = browser();
        // as in a new tab
        page.evaluate("sessionStorage.removeItem('token')");
        page.follow("document.querySelector('#site a')");
        look("alert", ".alert a", "raft-quorums, seed 1", width);
        press("Dismiss");
        await("!document.querySelector('.alert')");

        page.follow("document.querySelector('main td a')");
        page.follow("document.querySelectorAll('#site a')[1]");
        look("session", "pre", "run raft-quorums --set shuffleTies=true", width);
        page.follow("document.querySelector('main td a')");
        await("document.querySelector('h1')?.textContent === 'raft-quorums' && location.pathname === '/report'");
        assertThat(page.complaints()).isEmpty();
    }

    private static void compare() throws InterruptedException {
        browser().follow("[...document.querySelectorAll('button')].find(one => one.textContent === 'Compare')");
        await("document.documentElement.dataset.chartsDrawn");
    }

    /** Checks a text, and that nothing is wider than the screen. */
    private static void look(String name, String selector, String text, int width) throws Exception {
        Browser page = browser();
        await("document.querySelector('" + selector + "')");
        assertThat(page.evaluate("document.querySelector('" + selector + "').textContent")
                        .stringValue(null))
                .contains(text);
        assertThat(page.evaluate("document.documentElement.scrollWidth").intValue(0))
                .as("%s at %s pixels", name, width)
                .isLessThanOrEqualTo(width);
        String pictures = System.getProperty("pictures");
        if (pictures != null) {
            Files.write(Path.of(pictures, name + "-" + width + ".png"), page.screenshot());
        }
    }

    private static void go(String place) throws InterruptedException {
        browser().evaluate("location.hash = '" + place + "'; document.querySelector('main').replaceChildren()");
    }

    private static void type(String id, String text) throws InterruptedException {
        browser()
                .evaluate("(() => { const field = document.getElementById('" + id + "'); field.value = '" + text
                        + "'; field.dispatchEvent(new Event('input')); })()");
    }

    private static void press(String button) throws InterruptedException {
        browser()
                .evaluate("[...document.querySelectorAll('button')].find(one => one.textContent === '" + button
                        + "').click()");
    }

    /** Waits until an expression is true: the page tells when it has changed. */
    private static void await(String expression) throws InterruptedException {
        browser()
                .evaluate("new Promise(done => { const look = () => (" + expression
                        + ") ? done(true) : requestAnimationFrame(look); look(); })");
    }

    private static Browser browser() {
        if (browser == null) {
            throw new IllegalStateException("the browser was not started");
        }
        return browser;
    }
}
