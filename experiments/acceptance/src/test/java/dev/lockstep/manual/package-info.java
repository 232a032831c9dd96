/**
 * Tests that the manual keeps up with the program.
 * <ul>
 *   <li>{@code ManualLinksTest} resolves every link, also within the zip, and every path into the manual that a source
 *       file names.
 *   <li>{@code ManualSyntaxTest} parses every command and option, even in prose, and {@code PortableCommandsTest} checks
 *       their quoting.
 *   <li>{@code ManualTest} runs the commands, scaled down by {@code Smaller}, and compares the headers and labels of
 *       their samples.
 *   <li>{@code JavaSamplesTest} compiles and runs the Java samples.
 *   <li>{@code ReadmeTest} compares the README's samples and figures with their results, and {@code QuotationTest} with
 *       the guide.
 * </ul>
 */
@NullMarked
package dev.lockstep.manual;

import org.jspecify.annotations.NullMarked;
