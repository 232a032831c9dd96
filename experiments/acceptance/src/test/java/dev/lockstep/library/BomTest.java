package dev.lockstep.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

class BomTest {

    private static final String MANAGED = "//dependencyManagement/dependencies/dependency/";

    @Test
    void theBomManagesNoLibraryOfProductionCode() throws Exception {
        assertThat(select("../distribution/bom/pom.xml", "/project/parent/artifactId"))
                .containsExactly("lockstep");
        assertThat(select("../distribution/bom/pom.xml", MANAGED + "groupId")).isEmpty();
        assertThat(select("../../pom.xml", MANAGED + "groupId"))
                .containsOnly("dev.lockstep", "org.junit", "net.jqwik", "org.assertj");
    }

    @Test
    void theBomHasTheVersionsThatProjectsFromInitOmit() throws Exception {
        assertThat(select("../../pom.xml", MANAGED + "artifactId")).contains("experiments", "junit-bom", "jqwik");
    }

    private static List<String> select(String pom, String path) throws Exception {
        Document document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of(pom).toFile());
        NodeList nodes =
                (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, document, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }
}
