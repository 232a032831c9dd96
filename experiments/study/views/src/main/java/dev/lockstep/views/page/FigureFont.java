package dev.lockstep.views.page;

import com.google.common.base.Suppliers;
import dev.lockstep.data.InvalidInputException;
import java.awt.AWTError;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.GraphicsEnvironment;
import java.awt.font.FontRenderContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Bidi;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pdfbox.pdmodel.PDDocument;

/** The font of a PDF or PNG: the Liberation Sans inside PDFBox, whose widths are those that ECharts assumes. */
final class FigureFont {

    private static final String FILE = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
    private static final Pattern TEXT = Pattern.compile("(<text [^>]*>)([^<]*)");
    private static final String REMEDY = "save the figure as .svg";
    private static final Supplier<Font> FONT = Suppliers.memoize(FigureFont::register);

    /** The scripts whose characters can be painted one by one. In others, such as Devanagari and Thai, neighbours change each other. */
    private static final Pattern UNSHAPED =
            Pattern.compile("[\\p{IsCommon}\\p{IsInherited}\\p{IsUnknown}\\p{IsLatin}\\p{IsGreek}"
                    + "\\p{IsCyrillic}\\p{IsArmenian}\\p{IsGeorgian}\\p{IsEthiopic}\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}"
                    + "\\p{IsBopomofo}\\p{IsHangul}]*");

    private FigureFont() {}

    /** Returns the font, or rejects a machine on which Java cannot draw text: it needs an installed font even to use another. */
    static Font require() {
        return FONT.get();
    }

    /**
     * Returns the SVG with its texts in this font, and those with a character that it lacks in the machine's fonts.
     *
     * @throws InvalidInputException if a text would be painted wrongly
     */
    static String applyTo(String svg) {
        return TEXT.matcher(svg)
                .replaceAll(text -> Matcher.quoteReplacement(
                        inFont(text.group(1), Normalizer.normalize(text.group(2), Normalizer.Form.NFC))));
    }

    /** A text has one font throughout, because JSVG may paint a space where the font changes. */
    private static String inFont(String tag, String text) {
        if (Bidi.requiresBidi(text.toCharArray(), 0, text.length())) {
            throw new InvalidInputException(
                    "label=" + text + " has right-to-left text, which a .pdf or .png would reverse: " + REMEDY);
        } else if (!UNSHAPED.matcher(text).matches()) {
            throw new InvalidInputException("label=" + text
                    + " has a script that needs shaping, which a .pdf or .png would misspell: " + REMEDY);
        } else if (text.codePoints().allMatch(character -> paints(require(), character))) {
            return tag.replace("Helvetica, Arial, ", "") + text;
        }
        // only a logical font falls back to the machine's other fonts, as Chinese needs
        Font fallback = new Font(Font.SANS_SERIF, Font.PLAIN, 1);
        for (int character : text.codePoints().toArray()) {
            if (!paints(fallback, character)) {
                throw new InvalidInputException(String.format(
                        Locale.ROOT,
                        "label=%s has the character U+%04X, for which no installed font has an outline: install one, or %s",
                        text,
                        character,
                        REMEDY));
            }
        }
        return tag.replace("Helvetica, Arial, Liberation Sans, ", "") + text;
    }

    /** A colour emoji is a bitmap, whose empty outline would be painted as nothing. */
    private static boolean paints(Font font, int character) {
        return font.canDisplay(character)
                && (Character.isSpaceChar(character)
                        || Character.isWhitespace(character)
                        || !font.createGlyphVector(
                                        new FontRenderContext(null, true, true), Character.toChars(character))
                                .getOutline()
                                .getPathIterator(null)
                                .isDone());
    }

    private static Font register() {
        try (InputStream file = Objects.requireNonNull(PDDocument.class.getResourceAsStream(FILE))) {
            GraphicsEnvironment machine = GraphicsEnvironment.getLocalGraphicsEnvironment();
            machine.getAvailableFontFamilyNames();
            Font font = Font.createFont(Font.TRUETYPE_FONT, copyOf(file.readAllBytes()));
            machine.registerFont(font);
            return font;
        } catch (InvalidInputException e) {
            throw e;
        } catch (AWTError e) {
            throw new InvalidInputException(
                    "a .pdf or .png cannot be drawn, because Java cannot reach the display: start it with"
                            + " -Djava.awt.headless=true, or " + REMEDY,
                    e);
        } catch (IOException | FontFormatException | RuntimeException | LinkageError | InternalError e) {
            throw new InvalidInputException(
                    "a .pdf or .png requires fonts: install fontconfig and a font, or " + REMEDY, e);
        }
    }

    /** Java's own copy of a stream is deleted when a shutdown begins, but figures are still drawn after Ctrl-C. */
    private static File copyOf(byte[] font) {
        try {
            Path copy = Files.createTempFile("lockstep-font", ".ttf");
            copy.toFile().deleteOnExit();
            return Files.write(copy, font).toFile();
        } catch (IOException e) {
            throw new InvalidInputException(
                    "a .pdf or .png needs a copy of its font in the temporary directory "
                            + System.getProperty("java.io.tmpdir")
                            + ", which is missing, full or read-only: choose another with -Djava.io.tmpdir, or "
                            + REMEDY,
                    e);
        }
    }
}
