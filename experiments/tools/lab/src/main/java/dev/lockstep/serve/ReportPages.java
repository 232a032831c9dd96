package dev.lockstep.serve;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.page.Tone;
import dev.lockstep.views.page.PageFile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Serves the pages that {@code --report} writes, below links to the rest of the web interface. */
final class ReportPages {

    /** A report has its own policy, which allows its own scripts only. */
    private static final String POLICY = "frame-ancestors 'none'";

    /** Passes the token from the address to the links. A new tab has none in its storage, and a report must not contain it. */
    private static final String SCRIPT = """
        const token = new URL(location).searchParams.get("token");
        document.querySelectorAll("#site a").forEach(link => { link.search = token ? "token=" + encodeURIComponent(token) : ""; });
        """;

    private final Jobs jobs;
    private final HistoryView history;

    ReportPages(Jobs jobs, HistoryView history) {
        this.jobs = jobs;
        this.history = history;
    }

    /** Returns the page that a query selects: that of a {@code job}, a {@code session}, a {@code run}, or a run {@code with} another. */
    Response of(Map<String, String> query) {
        try {
            return respond(200, page(query), sessionIn(query));
        } catch (HttpStatusException e) {
            Banner reason = new Banner(Tone.BAD, String.valueOf(e.getMessage()));
            Page page = new Page("No report", "", List.of(Section.of("Reason", reason)));
            return respond(e.response().status(), page, sessionIn(query));
        }
    }

    private Page page(Map<String, String> query) {
        String job = query.get("job");
        String session = query.get("session");
        if (job != null) {
            return jobs.find(job)
                    .flatMap(Job::page)
                    .orElseThrow(() -> new HttpStatusException(404, "job=" + job + " has no report on this server"));
        } else if (session != null) {
            // the database may be locked, or have failed to save it
            return jobs.all().stream()
                    .filter(one -> session.equals(one.session()))
                    .flatMap(one -> one.page().stream())
                    .findFirst()
                    .orElseGet(() -> history.sessionReport(session));
        }
        String run = LabServer.required(query, "run");
        String other = query.get("with");
        return other == null ? history.runReport(run) : history.comparison(run, other);
    }

    private static String sessionIn(Map<String, String> query) {
        return query.containsKey("with")
                ? ""
                : query.getOrDefault("session", HistoryView.sessionOf(query.getOrDefault("run", "")));
    }

    private static Response respond(int status, Page page, String session) {
        String links = link("/", "All runs")
                + (session.isEmpty()
                        ? ""
                        : link(
                                "/#/session/" + URLEncoder.encode(session, StandardCharsets.UTF_8),
                                "Runs of this session"))
                + link("/#/start", "Start a run");
        String navigation = "<nav id=\"site\" aria-label=\"Pages\"><ul>" + links + "</ul></nav>\n";
        return Response.page(status, PageFile.html(page, navigation, SCRIPT), POLICY);
    }

    private static String link(String encodedAddress, String text) {
        return "<li><a href=\"" + encodedAddress + "\">" + text + "</a></li>";
    }
}
