package dev.lockstep.views.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Section;
import dev.lockstep.page.Series;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HtmlWriterTest {

    private static final Pattern SCRIPT = Pattern.compile("<script>(.*?)</script>", Pattern.DOTALL);

    @Test
    void asksNobodyForAnything() {
        String html = HtmlWriter.write(Pages.everything());
        String withoutScripts = SCRIPT.matcher(html).replaceAll("");
        assertThat(withoutScripts).doesNotContain("://").doesNotContain("src=").doesNotContain("url(");
        assertThat(withoutScripts.replaceAll("href=\"#part-\\d+\"", "")).doesNotContain("href=");
        assertThat(html)
                .contains("default-src 'none'")
                .doesNotContain("connect-src")
                .doesNotContain("script-src 'unsafe");
    }

    @Tag("ci")
    @Test
    void thePolicyAllowsTheScriptsOfThePageAndNoOthers() {
        String html = HtmlWriter.write(Pages.everything());
        Matcher scripts = SCRIPT.matcher(html);
        for (int script = 0; script < 2; script++) {
            assertThat(scripts.find()).isTrue();
            byte[] digest = Hashing.sha256()
                    .hashString(scripts.group(1), StandardCharsets.UTF_8)
                    .asBytes();
            assertThat(html).contains("'sha256-" + Base64.getEncoder().encodeToString(digest) + "'");
        }
        assertThat(scripts.find()).isFalse();
    }

    @Tag("ci")
    @Test
    void aLongLineKeepsItsPeakAndItsGapOnASmallPage() {
        List<Point> points = IntStream.range(0, 100_000)
                .mapToObj(x -> Point.of(x, x == 54_321 ? 777_777 : x == 12_345 ? Double.NaN : x % 7))
                .toList();
        ChartAxis axis = ChartAxis.linear("time", "s");
        Chart chart = Chart.of("long", axis, axis, List.of(new Series("line", Form.LINE, points)));

        String html = HtmlWriter.write(new Page("t", "", List.of(Section.of("h", chart))));

        assertThat(html.length() - HtmlWriter.write(Pages.everything()).length())
                .isLessThan(300_000);
        assertThat(html).containsPattern("54321(.0)?,777777").containsPattern("12345(.0)?,null");
        assertThat(html).contains("of 100000 points");
    }

    @Test
    void aPageWithoutChartsHasNoScript() {
        String html = HtmlWriter.write(new Page("t", "", List.of(Section.of("h", Pages.table()))));
        assertThat(html).doesNotContain("<script").doesNotContain("script-src").hasSizeLessThan(10_000);
    }

    @Tag("ci")
    @Test
    void theNoticeOfTheLibraryIsKept() {
        assertThat(HtmlWriter.write(Pages.everything())).contains("Licensed to the Apache Software Foundation");
    }

    @Test
    void eachChartHasItsFiguresBelowIt() {
        assertThat(HtmlWriter.write(Pages.everything()))
                .contains(
                        "<td class=\"figure\">80</td>",
                        "<td class=\"figure\">7 (6 to 9)</td>",
                        "<li>crash node 1</li>");
    }

    @Test
    void headersSayWhatTheyAreHeadersOf() {
        String html = HtmlWriter.write(new Page("t", "", List.of(Section.of("h", Pages.table()))));
        assertThat(html)
                .contains(
                        "<th scope=\"col\">case</th><th scope=\"col\" class=\"figure\">p99, ms</th>",
                        "<th scope=\"row\">pbft</th><td class=\"bad figure\">9,999.9</td>");
    }
}
