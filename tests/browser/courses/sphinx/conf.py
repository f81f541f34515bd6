project = "Course"
extensions = ["myst_parser"]
root_doc = "notes"
html_theme = "furo"
html_favicon = "icon.svg"
