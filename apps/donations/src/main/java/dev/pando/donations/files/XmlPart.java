package dev.pando.donations.files;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// A streaming cursor over one XML part of a workbook, without DTDs and entities, and in bounded memory.
final class XmlPart implements AutoCloseable {

    /// Excel's limit is 32,767 characters.
    private static final int TEXT_MAX = 1 << 16;

    /// The parser buffers a whole attribute or comment, so the bytes between two elements are limited.
    private static final int GAP_MAX = 1 << 20;

    private static final int DEPTH_MAX = 100;

    private final InputStream in;
    private final XMLStreamReader xml;
    private int gap;

    XmlPart(InputStream source) throws XMLStreamException {
        in = new FilterInputStream(source) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                gap += Math.max(count, 0);
                if (gap > GAP_MAX) {
                    throw new IOException("an element is longer than 1 MB");
                }
                return count;
            }
        };
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
        factory.setProperty("jdk.xml.maxElementDepth", DEPTH_MAX);
        // The JDK counts each `&amp;` towards these limits. Without a DTD no entity is longer than its reference.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        xml = factory.createXMLStreamReader(in);
    }

    /// Moves to the start of the next element; false at the end of the part.
    boolean next() throws XMLStreamException {
        return nextIn("");
    }

    /// Moves to the start of the next element; false at the end of the enclosing element of this name.
    boolean nextIn(String parent) throws XMLStreamException {
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                gap = 0;
                return true;
            }
            if (event == XMLStreamConstants.END_ELEMENT && is(parent)) {
                return false;
            }
        }
        return false;
    }

    boolean is(String name) {
        return xml.getLocalName().equals(name);
    }

    /// An attribute in any namespace; empty if the element has none of this name.
    String attribute(String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    String text() throws XMLStreamException {
        return xml.getElementText();
    }

    /// The runs of a rich text, up to the end of the current element, without their phonetic readings.
    String richText() throws XMLStreamException {
        String element = xml.getLocalName();
        var text = new StringBuilder();
        while (nextIn(element)) {
            if (is("rPh")) {
                while (nextIn("rPh")) {
                    // Not part of the text.
                }
            } else if (is("t")) {
                text.append(text());
            }
            if (text.length() > TEXT_MAX) {
                throw new XMLStreamException("a cell is longer than " + TEXT_MAX + " characters");
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
