package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.CommandSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parses the commands and options of the manual as written, including those that {@link ManualTest} shortens or cannot run. */
class ManualSyntaxTest {

    private static final CommandSyntax SYNTAX = new CommandSyntax();

    /** A line of a code block that starts the launcher, the installed program or Maven's exec plugin, without {@code --with}. */
    private static final Pattern COMMAND =
            Pattern.compile("(?m)^(?:\\./)?lockstep (?:--with \\S+ )?(.+)|^mvn .*exec:java .*\"-Dexec.args=([^\"]+)\"");

    /** Options of other programs that the manual mentions: the bug zoo and the JVM. */
    private static final Set<String> FOREIGN = Set.of("--workers", "--add-opens", "--add-exports", "--patch-module");

    static List<Page> pages() {
        return Page.all();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void commandsAndOptionsParse(Page page) {
        assertThat(errors(page)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "`run my.yaml --trails 3`",
                "`run --trails`",
                "`run my.yaml\n--trails 3`",
                "`run --trails --help`",
                "`./lockstep explore --trails 3`",
                "`lockstep history trends --trails`",
                "`lockstep trails`",
                "`run my.yaml --seed trails`",
                "`--trails 3`",
                "```\n./lockstep serve --trails 3\n```",
                "```sh\nlockstep --with . run my.yaml \\\n  --trails 3\n```",
                "```\nmvn -q exec:java \"-Dexec.args=run my.yaml --trails 3\"\n```"
            })
    void aMistypedWordIsFound(String text) {
        assertThat(errors(page(text))).anyMatch(error -> error.contains("trails"));
    }

    @Test
    void anOptionOfAnotherCommandIsFound() {
        assertThat(errors(page("`sweep --seeds 1..3`"))).isEmpty();
        assertThat(errors(page("`replay --seeds 1..3`"))).isNotEmpty();
    }

    @Test
    void onlyProseMayOmitRequiredArguments() {
        assertThat(errors(page("`run --out`"))).isEmpty();
        assertThat(errors(page("```\n./lockstep run my.yaml --out\n```"))).isNotEmpty();
    }

    private static Page page(String text) {
        return new Page(Path.of("../..", "planted.md"), text.lines().toList());
    }

    private static List<String> errors(Page page) {
        List<String> errors = new ArrayList<>();
        for (Page.Block block : page.blocks()) {
            COMMAND.matcher(String.join("\n", block.lines()).replace("\\\n", " "))
                    .results()
                    .map(match -> Objects.requireNonNullElse(match.group(1), match.group(2)))
                    .forEach(command -> SYNTAX.errors(ManualCommand.words(command))
                            .forEach(error -> errors.add(command + ": " + error)));
        }
        for (String code : page.code()) {
            errorsInProse(code).forEach(error -> errors.add(code + ": " + error));
        }
        return errors;
    }

    private static List<String> errorsInProse(String code) {
        String line = code.replaceFirst("^(\\./)?lockstep ", "");
        List<String> words = ManualCommand.words(line.replaceFirst("^COMMAND ", "run "));
        if (!line.equals(code) || (words.size() > 1 && SYNTAX.isCommand(words.get(0)))) {
            return SYNTAX.errorsOfFragment(words);
        }
        return words.stream()
                .filter(word -> code.startsWith("--") && word.matches("--[a-z].*"))
                .map(word -> word.split("=", 2)[0])
                .filter(option -> !SYNTAX.isOption(option) && !FOREIGN.contains(option))
                .map(option -> "no command has " + option)
                .toList();
    }
}
