import groovy.xml.XmlSlurper

// Runs after each project: what Surefire reports of it is what its README says.
def project = basedir
def log = new File(project, 'build.log').getText('UTF-8')
def readme = new File(project, 'README.md').getText('UTF-8')
def suites = new File(project, 'target/surefire-reports').listFiles().findAll { it.name ==~ /TEST-.*\.xml/ }.collect { new XmlSlurper().parse(it) }
def cases = suites.collectMany { it.testcase.list() }
def invoker = new Properties()
if (new File(project, 'invoker.properties').exists()) {
    new File(project, 'invoker.properties').withReader { invoker.load(it) }
}

// Tests were found, as many as it says.
def count = readme.find(/(?m)^Tests run: .*$/)
assert count : "$project does not say how many tests it has"
assert log.readLines().any { it.endsWith("] $count") } : "$project did not come to '$count'"

// Each chaos test is in the report by its name, and the search is its first invocation.
def tests = []
def again = invoker.getProperty('invoker.goals.2')
new File(project, 'src/test/java').traverse(nameFilter: ~/.*\.java/) { source ->
    // A second command replaces the report of its class.
    def isReplaced = again?.contains(".${source.name - '.java'}#")
    (source.getText('UTF-8') =~ /(?s)@BiplaneTest\b.*?void (\w+)\(/).each {
        if (!isReplaced || again.contains("#${it[1]} ")) {
            tests << it[1]
        }
    }
}
assert tests : "$project has no chaos test"
tests.each { test ->
    assert cases.any { it.@name.text() ==~ /$test\(.*\)\[1]/ } : "$project does not report $test"
}

// A known bug is shown by a command, and below it by what its failure says.
def shown = (readme =~ /(?s)```\n(mvn test -Dtest=[^\n]*)\n```\n\n```\n(.*?)```/).collect { [command: it[1], said: it[2]] }
def messages = cases.collectMany { (it.skipped.list() + it.failure.list())*.text() }
assert shown.size() == messages.size() : "$project shows ${shown.size()} failures, and has ${messages.size()}"
shown.each { failure ->
    // A seed's failure begins with its command, and a finding has it after the story.
    assert messages.any { it.contains("${failure.command}\n${failure.said}") || it.contains(failure.said) && it.contains("repeat  ${failure.command}\n") } : "$project shows\n${failure.said}and says\n$messages"
}

// Where the build has typed that command too, the report is of that run, and the seed is red.
if (again) {
    assert shown*.command*.replace("'", '') == ["mvn $again".toString()] : "$project shows another command than '$again'"
    assert cases.sum { it.failure.size() } == 1 : "$project does not fail by '$again'"
}

if (invoker.getProperty('invoker.goals', '').contains('-DforkCount')) {
    def forks = suites.collect { suite -> suite.'**'.find { it.@name == 'sun.java.command' }.@value.text() }
    assert forks.toSet().size() > 1 : "$project ran in one JVM"
}
