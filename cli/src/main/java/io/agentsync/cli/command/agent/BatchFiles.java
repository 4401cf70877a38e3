package io.agentsync.cli.command.agent;

import io.agentsync.cli.render.agent.FanoutReport;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Where a batch puts one file for each result. Nothing is written before {@link #create}. */
interface BatchFiles {

  /** Creates the directory, so that a failure shows before the first command. */
  void create();

  /** Returns the directory that has the index. */
  Path path();

  /** Writes the results that there are, and returns their files in the order of the inputs. */
  List<String> save(FanoutReport report);

  /** The files of {@code --results-dir}. */
  record InDirectory(ResultsDirectory directory, List<FanoutInput> inputs) implements BatchFiles {

    @Override
    public void create() {
      if (!inputs.isEmpty() || !directory.exists()) {
        directory.create();
      }
    }

    @Override
    public Path path() {
      return directory.path();
    }

    @Override
    public List<String> save(FanoutReport report) {
      int prefix = commonDirectory().length();
      Map<String, String> names = new LinkedHashMap<>();
      report.inputs().forEach(it -> names.put(it.worker(), it.text().substring(prefix)));
      Map<String, String> files = directory.save(report.gather(), names);
      return names.keySet().stream().filter(files::containsKey).map(files::get).toList();
    }

    /** Returns the directory that all input files are in, which their results' names leave out. */
    private String commonDirectory() {
      if (inputs.isEmpty() || !(inputs.get(0) instanceof FanoutInput.InFile)) {
        return "";
      }
      String common = inputs.get(0).text();
      common = common.substring(0, common.lastIndexOf('/') + 1);
      for (FanoutInput input : inputs) {
        while (!input.text().startsWith(common)) {
          common = common.substring(0, common.lastIndexOf('/', common.length() - 2) + 1);
        }
      }
      return common;
    }
  }
}
