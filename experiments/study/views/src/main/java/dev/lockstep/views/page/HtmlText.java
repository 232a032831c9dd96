package dev.lockstep.views.page;

import com.google.common.escape.Escaper;
import com.google.common.html.HtmlEscapers;
import dev.lockstep.data.LockstepMapper;

/** Escapes text for HTML. */
final class HtmlText {

    private static final Escaper ESCAPER = HtmlEscapers.htmlEscaper();

    private HtmlText() {}

    /**
     * Escapes text for element content or a quoted attribute. A bare carriage return would be parsed as a line feed.
     */
    static String escaped(String text) {
        return ESCAPER.escape(text).replace("\r", "&#13;");
    }

    /**
     * Serializes a value as JSON for a script element. Every {@code <} is escaped, so the content cannot close the
     * element.
     */
    static String json(Object value) {
        return LockstepMapper.json().write(value).replace("<", "\\u003c");
    }
}
