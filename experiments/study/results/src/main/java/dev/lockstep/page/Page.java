package dev.lockstep.page;

import java.util.List;

/**
 * A report to be written to a file.
 *
 * @param title a short title
 * @param subtitle details that distinguish it from similar reports, such as the seed; may be empty
 * @param sections the sections, in order
 */
public record Page(String title, String subtitle, List<Section> sections) {

    public Page {
        sections = List.copyOf(sections);
    }
}
