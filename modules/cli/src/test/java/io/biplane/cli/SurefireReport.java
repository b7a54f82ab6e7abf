package io.biplane.cli;

import org.apache.maven.plugin.surefire.log.api.NullConsoleLogger;
import org.apache.maven.plugins.surefire.report.ReportTestSuite;
import org.apache.maven.plugins.surefire.report.TestSuiteXmlParser;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A {@code junit.xml} as Surefire's own reports read it. */
final class SurefireReport {
    private SurefireReport() {}

    /** Its suites, by the class names of their cases. */
    static Map<String, ReportTestSuite> of(Path file) throws Exception {
        Map<String, ReportTestSuite> suites = new TreeMap<>();
        new TestSuiteXmlParser(new NullConsoleLogger())
                .parse(file.toString())
                .forEach(suite -> suites.put(suite.getFullClassName(), suite));
        return suites;
    }
}
