package dev.lockstep.views.page;

import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.DocumentLimits;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataFormatImpl;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;

/** Paints the SVG of {@link ChartScripts} as pixels or as a PDF. One thread paints at a time, because JSVG shares caches. */
final class SvgPainter {

    private static final int PIXELS_PER_UNIT = 3;

    /** JSVG limits the number of elements to guard against foreign files. These are our own. */
    private static final DocumentLimits LIMITS = new DocumentLimits(
            DocumentLimits.DEFAULT_MAX_NESTING_DEPTH, DocumentLimits.DEFAULT_MAX_USE_NESTING_DEPTH, Integer.MAX_VALUE);

    private SvgPainter() {}

    static synchronized BufferedImage pixels(String svg) {
        SVGDocument figure = parse(svg);
        BufferedImage image = new BufferedImage(
                (int) (PIXELS_PER_UNIT * figure.size().width),
                (int) (PIXELS_PER_UNIT * figure.size().height),
                BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.scale(PIXELS_PER_UNIT, PIXELS_PER_UNIT);
        figure.render(null, graphics);
        graphics.dispose();
        return image;
    }

    static byte[] png(String svg, String description) {
        BufferedImage image = pixels(svg);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
        // given a plain stream, ImageIO would buffer it in a temporary file
        try (ImageOutputStream stream = new MemoryCacheImageOutputStream(bytes)) {
            IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(image), null);
            if (!description.isEmpty()) {
                IIOMetadataNode root = new IIOMetadataNode(IIOMetadataFormatImpl.standardMetadataFormatName);
                IIOMetadataNode entry = new IIOMetadataNode("TextEntry");
                entry.setAttribute("keyword", "Description");
                entry.setAttribute("value", description);
                root.appendChild(new IIOMetadataNode("Text")).appendChild(entry);
                metadata.mergeTree(root.getNodeName(), root);
            }
            writer.setOutput(stream);
            writer.write(new IIOImage(image, null, metadata));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }

    /** Text becomes outlines, so no font can be missing from a paper, and PDFBox never builds its cache of fonts. */
    static synchronized byte[] pdf(String svg, String description) {
        SVGDocument figure = parse(svg);
        PDRectangle size = new PDRectangle(figure.size().width, figure.size().height);
        try (PDDocument document = new PDDocument()) {
            PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, size);
            figure.render(null, graphics);
            graphics.dispose();
            PDPage page = new PDPage(size);
            document.addPage(page);
            try (PDPageContentStream content = new PDPageContentStream(document, page)) {
                content.drawForm(graphics.getXFormObject());
            }
            if (!description.isEmpty()) {
                document.getDocumentInformation().setSubject(description);
            }
            document.setDocumentId(0L); // instead of the time
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            document.save(bytes, CompressParameters.NO_COMPRESSION); // stays PDF 1.4, for pdflatex
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SVGDocument parse(String svg) {
        InputStream bytes = new ByteArrayInputStream(FigureFont.applyTo(svg).getBytes(StandardCharsets.UTF_8));
        SVGDocument figure = new SVGLoader()
                .load(
                        bytes,
                        null,
                        LoaderContext.builder().documentLimits(LIMITS).build());
        if (figure == null) {
            throw new IllegalStateException("the SVG of a figure must be well-formed");
        }
        return figure;
    }
}
