site_name: Course
site_url: !ENV SITE_URL
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default, toggle: { icon: material/brightness-7, name: Dark } }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, toggle: { icon: material/brightness-4, name: Light } }
use_directory_urls: false
markdown_extensions:
  - pymdownx.highlight: { linenums: true }
  - pymdownx.superfences
